import Flags
import Inventory
import Text

extension Etcd {
  static let agreeingTimings = Rule(
    "etcd/agreeing-timings",
    title: "All etcd members have the same timings and limits",
    problem: "etcd members have different timings or limits",
    severity: .high,
    why: """
      A member with a shorter election timeout than the others starts unnecessary elections. A \
      member with a smaller quota raises the NOSPACE alarm before the others, and the whole \
      cluster then rejects writes.
      """,
    fix: """
      Set the option to the same value on every member, and restart one member at a time. For a \
      quota or a size limit, use the largest value.
      """,
    needs: [.etcd],
    examples: """
      # passes
      etcd-{1..3}$ etcd --name=etcd-# --heartbeat-interval=250 --election-timeout=5000
      # fails
      etcd-{1..2}$ etcd --name=etcd-# --election-timeout=5000
      etcd-3$ etcd --name=etcd-3 ↓--election-timeout=1000
      """,
    further: """
      # passes: 100 is the default
      etcd-1$ etcd --name=etcd-1 --heartbeat-interval=100
      etcd-2$ etcd --name=etcd-2 --v2-deprecation=gone
      # fails: the default is 2 GiB
      etcd-{1..2}$ etcd --name=etcd-# --quota-backend-bytes=8589934592
      etcd-3$ ↓etcd --name=etcd-3 --heartbeat-interval=100
      # not applicable: a single member
      etcd-1$ etcd --name=etcd-1 --election-timeout=1000
      # passes: one member names the default quota
      etcd-1$ etcd --name=etcd-1 --quota-backend-bytes=2147483648
      etcd-2$ etcd --name=etcd-2 --heartbeat-interval=100
      # passes: both are one hour
      etcd-1$ etcd --name=etcd-1 --auto-compaction-retention=1
      etcd-2$ etcd --name=etcd-2 --auto-compaction-retention=1h
      """,
    judging: \.sharedEtcdOptions
  ) { shared, _ in shared.verdict }
}

extension Cluster {
  /// The options that the members of each etcd cluster must share.
  fileprivate var sharedEtcdOptions: [SharedOption] {
    let names = [
      "heartbeat-interval", "election-timeout", "quota-backend-bytes", "auto-compaction-mode",
      "auto-compaction-retention", "max-request-bytes",
    ]
    return etcdClusters.flatMap { etcd -> [SharedOption] in
      let processes = etcd.members.compactMap(\.component).filter {
        !$0.isHiddenByManager && !$0.lacksConfigFile
      }
      guard processes.count > 1 else { return [] }
      return names.compactMap { name in
        let values = processes.map { process in
          let option = process[name]
          // server/storage/quota.go: 0 means 2 GiB.
          let isDefault = name == "quota-backend-bytes" && option.int == 0
          let text = isDefault ? "2147483648" : option.value ?? ""
          // server/embed/etcd.go, `parseCompactionRetention`: a number alone means hours.
          let duration =
            name == "auto-compaction-retention"
            ? GoValue.seconds(Int(text) == nil ? text : text + "h") : nil
          return SharedOption.Value(
            component: process, isSet: true,
            key: option.isUnknown ? nil : duration?.description ?? text,
            words: text.isEmpty ? "not set" : text,
            location: option.location)
        }
        guard let first = values.first else { return nil }
        return SharedOption(
          name: name, values: values, location: first.location, owners: etcd.role)
      }
    }
  }
}
