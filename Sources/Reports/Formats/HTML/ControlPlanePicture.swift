import Assessment
import Text

extension HTMLWriter {
  /// The hosts of the control plane by zone, and what the loss of each host and zone would mean.
  mutating func controlPlane(_ plane: ControlPlane?) {
    guard let plane else { return }
    section("Control plane") { html in
      html.element(.div, ["class": "zones"]) { html in
        for machines in plane.zones {
          if let name = machines.first?.zone {
            html.zone(name, machines, of: plane)
          } else {
            for machine in machines { html.zone(nil, [machine], of: plane) }
          }
        }
      }
      let placeless = plane.machines.count { $0.zone == nil }
      if placeless > 1 {
        html.element(.p, ["class": "note"], "The zones of \(placeless) hosts are not known.")
      }
      html.table(["Loss", "What is left", "Then"]) { html in
        for row in LossRow.rows(plane) {
          html.element(.tr) { html in
            html.element(.th, ["scope": "row"], row.what)
            html.element(.td, row.left)
            html.element(.td, ["class": row.isOutage ? "critical" : nil], row.result)
          }
        }
      }
    }
  }

  /// One zone with its hosts; without a name, one of the hosts whose zones are not known.
  private mutating func zone(
    _ name: String?, _ machines: [ControlPlane.Machine], of plane: ControlPlane
  ) {
    let head = name == nil ? 0 : 26
    let attributes: Attributes = [
      "width": "100%", "height": "\(head + machines.count * 66)", "role": "img",
    ]
    element(.svg, attributes) { html in
      let hosts = machines.map { machine in
        "\(machine.name) with \(machine.parts.map(\.name).joined(separator: " and "))"
      }
      html.element(
        .title, (name.map { "Zone \($0): " } ?? "") + hosts.joined(separator: ", ") + ".")
      if let name {
        html.element(.text, ["y": "14"], Self.shortened("zone \(name)", 24))
        html.mark(plane.losses.first { $0.kind == "zone" && $0.name == name }, 0, 14)
      }
      for (index, machine) in machines.enumerated() {
        let y = head + index * 66
        html.host(machine, at: y)
        // A single host of a zone fares as the zone does.
        if name == nil || machines.count > 1 {
          html.mark(
            plane.losses.first { $0.kind == "host" && $0.name == machine.name }, -12, y + 22)
        }
      }
    }
  }

  /// Whether a zone or host can fail, if that is known.
  private mutating func mark(_ loss: ControlPlane.Loss?, _ dx: Int, _ y: Int) {
    guard let loss, loss.isOutage || loss.isSafe else { return }
    element(
      .text,
      [
        "class": loss.isOutage ? "critical" : "soft", "x": "100%", "dx": "\(dx)", "y": "\(y)",
        "text-anchor": "end",
      ], loss.isOutage ? "✗ must not fail" : "✓ can fail")
  }

  private mutating func host(_ machine: ControlPlane.Machine, at y: Int) {
    element(
      .rect, ["class": "host", "y": "\(y).5", "width": "100%", "height": "57", "rx": "3"])
    element(.text, ["x": "12", "y": "\(y + 22)"], Self.shortened(machine.name, 17))
    var x = 12
    for part in machine.parts {
      // About the width of the words at this size, with a margin.
      let width = part.name.count * 6 + 16
      let kind = part.kind == "server" ? "server" : "etcd"
      element(
        .rect,
        [
          "class": kind, "x": "\(x)", "y": "\(y + 31)", "width": "\(width)", "height": "18",
          "rx": "9",
        ])
      element(
        .text,
        [
          "class": "part \(part.kind)", "x": "\(x + width / 2)", "y": "\(y + 44)",
          "text-anchor": "middle",
        ], part.name)
      x += width + 6
    }
  }

  private static func shortened(_ name: String, _ most: Int) -> String {
    name.count > most ? name.prefix(most - 1) + "…" : name
  }
}

extension ControlPlane {
  /// The hosts of each zone, those of an unknown zone last.
  fileprivate var zones: [[Machine]] {
    var zones: [[Machine]] = []
    for machine in machines {
      if zones.last?.first?.zone == machine.zone, !zones.isEmpty {
        zones[zones.count - 1].append(machine)
      } else {
        zones.append([machine])
      }
    }
    return zones
  }
}

extension ControlPlane.Machine {
  /// What of the control plane is on it, with the class of its text.
  fileprivate var parts: [(name: String, kind: String)] {
    var parts: [(name: String, kind: String)] = []
    if hasAPIServer {
      parts.append(
        countsAsDown.apiServer ? ("API server down", "critical") : ("API server", "server"))
    }
    if !members.isEmpty {
      let etcd = members.count > 1 ? "\(members.count) × etcd" : "etcd"
      parts.append(countsAsDown.etcd ? ("\(etcd) down", "critical") : (etcd, "etcd"))
    }
    return parts.isEmpty ? [("no process in the input", "etcd")] : parts
  }
}

/// The losses of one kind after which the same is left.
private struct LossRow {
  let what: String
  let left: String
  let result: String
  let isOutage: Bool

  static func rows(_ plane: ControlPlane) -> [LossRow] {
    var order: [String] = []
    var groups: [String: [ControlPlane.Loss]] = [:]
    for loss in plane.losses {
      let key = "\(loss.kind) \(loss.apiServers ?? -1) \(loss.members ?? -1)"
      if groups[key] == nil { order.append(key) }
      groups[key, default: []].append(loss)
    }
    return order.compactMap { groups[$0] }.compactMap { LossRow($0, of: plane) }
  }

  private init?(_ losses: [ControlPlane.Loss], of plane: ControlPlane) {
    guard let loss = losses.first else { return nil }
    let all = plane.losses.count { $0.kind == loss.kind }
    let names = losses.map(\.name).shortList(5)
    if losses.count == 1 {
      what = "If \(loss.kind) \(names) fails"
    } else if losses.count == all {
      what = "If any one \(loss.kind) fails: \(names)"
    } else {
      what = "If one of these \(loss.kind)s fails: \(names)"
    }
    var left: [String] = []
    if let count = loss.apiServers, let all = plane.apiServers {
      left.append("\(count) of \(counted(all, "API server"))")
    }
    var hasQuorum = true
    if let count = loss.members, let all = plane.members, let quorum = plane.quorum {
      hasQuorum = count >= quorum
      let need = hasQuorum || count == 0 ? "" : " (\(quorum) needed)"
      left.append("\(count) of \(counted(all, "etcd member"))\(need)")
    }
    self.left = left.joined(separator: ", ")
    isOutage = loss.isOutage
    if loss.apiServers == 0 || loss.members == 0 {
      result = "the API stops"
    } else if !hasQuorum {
      result = "the API rejects every write"
    } else if loss.isSafe {
      result = "the API keeps working"
    } else {
      result = loss.members == nil ? "an API server is left" : "etcd keeps its quorum"
    }
  }
}
