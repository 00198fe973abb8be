public import Kubernetes
public import Text
import YAML

extension Cluster {
  /// When the objects were dumped, as the latest heartbeat of a node tells; never after `now`.
  public var dumpTime: Timestamp? {
    cache.dumpTime.value {
      let beats = nodes.compactMap { node -> Timestamp? in
        let ready = node.object.node["status"]["conditions"].items.last {
          $0["type"]?.text == "Ready"
        }
        // The heartbeat of a node that is lost stays at the time when it was lost.
        return ready["status"]?.text == "Unknown" ? nil : ready.time("lastHeartbeatTime")
      }
      return beats.max().map { min($0, now) }
    }
  }

  /// The earliest time at which the object may have been dumped. Without Nodes, as after `kubectl get
  /// all`, it is the latest time in the objects of its file, or of the whole cluster.
  public func earliestDumpTime(of object: Object) -> Timestamp? {
    if let dumpTime { return dumpTime }
    func key(_ object: Object) -> String { isWhole ? "" : object.file.path }
    let latest = cache.latestTimes.value {
      var latest: [String: Timestamp] = [:]
      for object in objects where object.isFromCluster {
        let status = object.node["status"]
        let times: [Timestamp?] =
          [object.metadata.time("creationTimestamp"), status.time("lastScheduleTime")]
          + status["conditions"].items.map { Optional($0).time("lastTransitionTime") }
        // `--now` with only a date means the start of that day.
        for case let time? in times where time.seconds - now.seconds < 86_400 {
          latest[key(object)] = max(time, latest[key(object)] ?? time)
        }
      }
      return latest
    }
    return latest[key(object)]
  }

  /// Whether a time in the object is known to lie more than an hour before the dump.
  public func isAnHourOld(_ time: Timestamp, in object: Object) -> Bool {
    earliestDumpTime(of: object).map { $0.seconds - time.seconds > 3600 } == true
  }

  /// Whether the object's status may be that of today, and not of an export that was committed long ago.
  public func hasCurrentStatus(_ object: Object) -> Bool {
    if isWhole { return true }
    if dumpTime != nil {
      // Dumps with several folders name their files or folders after resources: `shop/deployments.json`.
      let kind = object.kind.lowercased()
      let resource: String = kind.hasSuffix("y") ? kind.dropLast() + "ies" : kind + "s"
      let home = nodes.first?.object.folder.pieces("/") ?? []
      return [home, home + [resource[...]]].contains(object.folder.pieces("/"))
        || object.file.path.pieces("/").contains { $0.hasPrefix(resource + ".") }
    }
    return earliestDumpTime(of: object).map { now.days(since: $0) < 7 } == true
  }
}
