#!/bin/sh
# Collects the configuration of a control-plane host or of a host with etcd, for kready audit:
# static pods, command lines, certificates, kubeconfigs, systemd units and the state of etcd. It
# only reads, and writes only into the folder that you name:
#
#   kready collect control-plane > control-plane.sh
#   sudo sh control-plane.sh cluster/
#
# Of files with private keys, it copies only the public halves. In other files, it recognizes a
# secret by its name or form, and can miss one. If the Node object has another name
# than the host, add that name: sudo sh control-plane.sh cluster/ NODE

. ./values.sh
. ./tokens.sh
. ./hints.sh
. ./common.sh
. ./host.sh

# The value of a flag of a running program; of etcd, of its variable too.
flag() {
  tr '\0' '\n' < "/proc/$1/cmdline" | awk -v name="--$2" '
    index($0, name "=") == 1 { print substr($0, length(name) + 2); exit }
    isNext { print; exit }
    $0 == name { isNext = 1 }'
}

variable() {
  tr '\0' '\n' 2> /dev/null < "/proc/$1/environ" | sed -n "s/^$2=//p"
}

# A file that a program reads, as the host sees it.
seen_by() {
  if [ -z "$2" ] || [ -e "$2" ]; then echo "$2"; else echo "/proc/$1/root$2"; fi
}

# Asks etcd as the API server does, or as its own members; variables such as ETCDCTL_ENDPOINTS win.
find_etcd() {
  server=$(processes | sed -n 's/ kube-apiserver$//p' | head -n 1)
  member=$(processes | sed -n 's/ etcd$//p' | head -n 1)
  if [ -n "${ETCDCTL_ENDPOINTS:-}" ]; then
    return 0
  elif [ -n "$server" ] && [ -n "$(flag "$server" etcd-servers)" ]; then
    ETCDCTL_ENDPOINTS=$(flag "$server" etcd-servers)
    ETCDCTL_CACERT=$(seen_by "$server" "$(flag "$server" etcd-cafile)")
    ETCDCTL_CERT=$(seen_by "$server" "$(flag "$server" etcd-certfile)")
    ETCDCTL_KEY=$(seen_by "$server" "$(flag "$server" etcd-keyfile)")
  elif [ -n "$member" ]; then
    ETCDCTL_ENDPOINTS=$(flag "$member" advertise-client-urls)
    ETCDCTL_CACERT=$(flag "$member" trusted-ca-file)
    ETCDCTL_CERT=$(flag "$member" cert-file)
    ETCDCTL_KEY=$(flag "$member" key-file)
    : "${ETCDCTL_ENDPOINTS:=$(variable "$member" ETCD_ADVERTISE_CLIENT_URLS)}"
    : "${ETCDCTL_ENDPOINTS:=http://127.0.0.1:2379}"
    : "${ETCDCTL_CACERT:=$(variable "$member" ETCD_TRUSTED_CA_FILE)}"
    : "${ETCDCTL_CERT:=$(variable "$member" ETCD_CERT_FILE)}"
    : "${ETCDCTL_KEY:=$(variable "$member" ETCD_KEY_FILE)}"
    ETCDCTL_CACERT=$(seen_by "$member" "$ETCDCTL_CACERT")
    ETCDCTL_CERT=$(seen_by "$member" "$ETCDCTL_CERT")
    ETCDCTL_KEY=$(seen_by "$member" "$ETCDCTL_KEY")
  else
    return 1
  fi
  export ETCDCTL_ENDPOINTS
  [ -z "$ETCDCTL_CACERT" ] || export ETCDCTL_CACERT ETCDCTL_CERT ETCDCTL_KEY
}

# The program on the host, or the one in the container of etcd.
tool() {
  command -v "$1" && return 0
  for path in "/proc/${member:-none}/root/usr/local/bin/$1" "/proc/${member:-none}/root/usr/bin/$1"; do
    if [ -x "$path" ]; then echo "$path" && return 0; fi
  done
  return 1
}

collect_etcd() {
  export ETCDCTL_API=3
  find_etcd || { say "no etcd on this host"; return 0; }
  etcdctl=$(tool etcdctl) || { missing "the state of etcd: etcdctl not found"; return 0; }
  "$etcdctl" member list -w json | store "$root/etcdctl/member-list.json" ||
    missing "etcdctl member list"
  "$etcdctl" endpoint status --cluster -w json | store "$root/etcdctl/endpoint-status.json" ||
    missing "etcdctl endpoint status"
  # It fails if a member is not healthy, and prints the same.
  "$etcdctl" endpoint health --cluster -w json | store "$root/etcdctl/endpoint-health.json" ||
    missing "etcdctl endpoint health"
  "$etcdctl" alarm list -w json | store "$root/etcdctl/alarm-list.json" ||
    missing "etcdctl alarm list"
}

# Checks the newest snapshot in the usual places.
collect_snapshot() {
  snapshot=$(find /var/backups /var/lib/etcd-backup /var/lib/etcd-backups /backup /backups \
    /opt/etcd-backup /var/lib/rancher/k3s/server/db/snapshots \
    /var/lib/rancher/rke2/server/db/snapshots -type f \( -name '*snapshot*' -o -name '*.db' \) \
    -exec ls -t {} + 2> /dev/null | head -n 1) || true
  [ -n "$snapshot" ] || { say "no etcd snapshot in the usual places"; return 0; }
  utility=$(tool etcdutl) || utility=$(tool etcdctl) || return 0
  "$utility" snapshot status "$snapshot" -w json | store "$root/etcdctl/snapshot-status.json" ||
    missing "the status of $snapshot"
}

collects_etcd=true
collect_host
collect_etcd
collect_snapshot
finish
