import Cluster
import Simulation
import Tree

extension KubectlSession {
  /// Converts a `--timeout` to a deadline. Returns nil for no timeout.
  package mutating func deadline(_ timeout: GoDuration) -> Instant? {
    guard timeout.nanoseconds > 0 else { return nil }
    return system.now().after(microseconds: timeout.nanoseconds / 1000)
  }

  /// Starts a watch on one object, from a resource version or else from the current state.
  package mutating func watch(_ target: Target, since version: String = "") throws(Halt) -> WatchID
  {
    var apiRequest = Request(.watch, target.kind, namespace: target.namespace)
    apiRequest.fieldSelector = "metadata.name=" + target.name
    apiRequest.resourceVersion = version
    let response = try requireSuccess(apiRequest)
    guard case .watching(let id) = response.body else { throw fail("the watch was not opened") }
    return id
  }

  /// Waits until the object is deleted or replaced by one with another UID. Returns false on
  /// timeout.
  package mutating func waitUntilGone(
    _ target: Target, uid: String, until deadline: Instant?
  ) throws(Halt) -> Bool {
    let found = try request(target.request(.get))
    guard let record = found.record, record.uid == uid else { return true }
    // Watch from the version just read, so that a deletion in between is not missed.
    let watch = try watch(target, since: record.metadata.resourceVersion)
    while let event = try system.nextEvent(watch, until: deadline) {
      if event.record.uid != uid || event.type == .deleted { return true }
    }
    return false
  }
}
