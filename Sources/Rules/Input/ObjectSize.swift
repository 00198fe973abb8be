import Inventory
import Kubernetes
import Validation

extension Input {
  static let objectSize = Rule(
    "input/object-size",
    title: "ConfigMaps and Secrets are below the size limit",
    problem: "Object is close to the size limit",
    severity: .low,
    why: """
      The API server rejects a ConfigMap or Secret with more than 1 MiB of data. Large objects \
      also put load on etcd with every change. kubectl apply stores a copy in an annotation, which \
      is limited to 256 KiB.
      """,
    fix: "Split the object, or put large files into an image or a volume.",
    aliases: ["CFG003"],
    examples: """
      # passes
      -- ConfigMap --
      data: {a: small}
      # fails: 340 copies of a text of 2725 bytes
      -- ConfigMap ↓web --
      data: {aa: &text largelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelar\
      gelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelar\
      gelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelar\
      gelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelar\
      gelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelar\
      gelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarge\
      largelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargela\
      rgelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelarg\
      elargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargelargel\
      argelargelargelargelargelargelargelargelargelargelargelargelargelargelarge, ab: *text, ac: *\
      text, ad: *text, ae: *text, af: *text, ag: *text, ah: *text, ai: *text, aj: *text, ak: *text\
      , al: *text, am: *text, an: *text, ao: *text, ap: *text, aq: *text, ar: *text, as: *text, at\
      : *text, au: *text, av: *text, aw: *text, ax: *text, ay: *text, az: *text, ba: *text, bb: *t\
      ext, bc: *text, bd: *text, be: *text, bf: *text, bg: *text, bh: *text, bi: *text, bj: *text\
      , bk: *text, bl: *text, bm: *text, bn: *text, bo: *text, bp: *text, bq: *text, br: *text, bs\
      : *text, bt: *text, bu: *text, bv: *text, bw: *text, bx: *text, by: *text, bz: *text, ca: *t\
      ext, cb: *text, cc: *text, cd: *text, ce: *text, cf: *text, cg: *text, ch: *text, ci: *text\
      , cj: *text, ck: *text, cl: *text, cm: *text, cn: *text, co: *text, cp: *text, cq: *text, cr\
      : *text, cs: *text, ct: *text, cu: *text, cv: *text, cw: *text, cx: *text, cy: *text, cz: *t\
      ext, da: *text, db: *text, dc: *text, dd: *text, de: *text, df: *text, dg: *text, dh: *text\
      , di: *text, dj: *text, dk: *text, dl: *text, dm: *text, dn: *text, do: *text, dp: *text, dq\
      : *text, dr: *text, ds: *text, dt: *text, du: *text, dv: *text, dw: *text, dx: *text, dy: *t\
      ext, dz: *text, ea: *text, eb: *text, ec: *text, ed: *text, ee: *text, ef: *text, eg: *text\
      , eh: *text, ei: *text, ej: *text, ek: *text, el: *text, em: *text, en: *text, eo: *text, ep\
      : *text, eq: *text, er: *text, es: *text, et: *text, eu: *text, ev: *text, ew: *text, ex: *t\
      ext, ey: *text, ez: *text, fa: *text, fb: *text, fc: *text, fd: *text, fe: *text, ff: *text\
      , fg: *text, fh: *text, fi: *text, fj: *text, fk: *text, fl: *text, fm: *text, fn: *text, fo\
      : *text, fp: *text, fq: *text, fr: *text, fs: *text, ft: *text, fu: *text, fv: *text, fw: *t\
      ext, fx: *text, fy: *text, fz: *text, ga: *text, gb: *text, gc: *text, gd: *text, ge: *text\
      , gf: *text, gg: *text, gh: *text, gi: *text, gj: *text, gk: *text, gl: *text, gm: *text, gn\
      : *text, go: *text, gp: *text, gq: *text, gr: *text, gs: *text, gt: *text, gu: *text, gv: *t\
      ext, gw: *text, gx: *text, gy: *text, gz: *text, ha: *text, hb: *text, hc: *text, hd: *text\
      , he: *text, hf: *text, hg: *text, hh: *text, hi: *text, hj: *text, hk: *text, hl: *text, hm\
      : *text, hn: *text, ho: *text, hp: *text, hq: *text, hr: *text, hs: *text, ht: *text, hu: *t\
      ext, hv: *text, hw: *text, hx: *text, hy: *text, hz: *text, ia: *text, ib: *text, ic: *text\
      , id: *text, ie: *text, if: *text, ig: *text, ih: *text, ii: *text, ij: *text, ik: *text, il\
      : *text, im: *text, in: *text, io: *text, ip: *text, iq: *text, ir: *text, is: *text, it: *t\
      ext, iu: *text, iv: *text, iw: *text, ix: *text, iy: *text, iz: *text, ja: *text, jb: *text\
      , jc: *text, jd: *text, je: *text, jf: *text, jg: *text, jh: *text, ji: *text, jj: *text, jk\
      : *text, jl: *text, jm: *text, jn: *text, jo: *text, jp: *text, jq: *text, jr: *text, js: *t\
      ext, jt: *text, ju: *text, jv: *text, jw: *text, jx: *text, jy: *text, jz: *text, ka: *text\
      , kb: *text, kc: *text, kd: *text, ke: *text, kf: *text, kg: *text, kh: *text, ki: *text, kj\
      : *text, kk: *text, kl: *text, km: *text, kn: *text, ko: *text, kp: *text, kq: *text, kr: *t\
      ext, ks: *text, kt: *text, ku: *text, kv: *text, kw: *text, kx: *text, ky: *text, kz: *text\
      , la: *text, lb: *text, lc: *text, ld: *text, le: *text, lf: *text, lg: *text, lh: *text, li\
      : *text, lj: *text, lk: *text, ll: *text, lm: *text, ln: *text, lo: *text, lp: *text, lq: *t\
      ext, lr: *text, ls: *text, lt: *text, lu: *text, lv: *text, lw: *text, lx: *text, ly: *text\
      , lz: *text, ma: *text, mb: *text, mc: *text, md: *text, me: *text, mf: *text, mg: *text, mh\
      : *text, mi: *text, mj: *text, mk: *text, ml: *text, mm: *text, mn: *text, mo: *text, mp: *t\
      ext, mq: *text, mr: *text, ms: *text, mt: *text, mu: *text, mv: *text, mw: *text, mx: *text\
      , my: *text, mz: *text, na: *text, nb: *text}
      """,
    judging: \.dataObjects
  ) { object, _ in
    let bytes = object.dataSize
    // objects/accepted-settings reports what is above the limit.
    if bytes > Object.dataLimit { return .notApplicable }
    return bytes > 921_600
      ? .fails("contains \(bytes / 1024) KiB of data; the limit is 1024 KiB") : .passes
  }
}

extension Cluster {
  fileprivate var dataObjects: [Object] {
    objects("ConfigMap", group: "") + objects("Secret", group: "")
  }
}
