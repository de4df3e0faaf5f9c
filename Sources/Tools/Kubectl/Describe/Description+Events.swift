import Cluster
import Resources
import Tree

extension Description {
  /// Appends the table of events, oldest first.
  mutating func events(_ events: [Value]) {
    if events.isEmpty { return line("Events:\t<none>") }
    flush()
    line("Events:")
    line("Type\tReason\tAge\tFrom\tMessage", level: 1)
    line("----\t------\t----\t----\t-------", level: 1)
    for event in EventOrder.sorted(events) {
      let source = event.text("source", "component")
      let path: String =
        release.has(.describeEventFieldPath) ? event.text("involvedObject", "fieldPath") : ""
      let cells: [String] = [
        event.text("type"), event.text("reason"), interval(event),
        source.isEmpty ? event.text("reportingComponent") : source,
        (path.isEmpty ? "" : path + ": ") + event.text("message").trimmed,
      ]
      line(cells.joined(separator: "\t"), level: 1)
    }
  }

  /// Formats an event's age, with its count if it repeated, as in `5s (x3 over 2m)`.
  func interval(_ event: Value) -> String {
    let eventTime = event.text("eventTime")
    let first = age(eventTime.isEmpty ? event.text("firstTimestamp") : eventTime)
    if event.has("series") {
      let last = age(event.text("series", "lastObservedTime"))
      return "\(last) (x\(event.int("series", "count")) over \(first))"
    }
    if event.int("count") > 1 {
      return "\(age(event.text("lastTimestamp"))) (x\(event.int("count")) over \(first))"
    }
    return first
  }
}

/// Sorts events stably by the time when they were last seen.
enum EventOrder {
  static func sorted(_ events: [Value]) -> [Value] {
    let keyed = events.enumerated().map { (index: $0, time: time($1), event: $1) }
    return keyed.sorted { $0.time == $1.time ? $0.index < $1.index : $0.time < $1.time }
      .map(\.event)
  }

  static func time(_ event: Value) -> Int64 {
    for path in [["series", "lastObservedTime"], ["lastTimestamp"], ["eventTime"]] {
      if let text = event[path]?.string, let moment = try? Timestamp(parsing: text) {
        return moment.microseconds
      }
    }
    return 0
  }
}

extension KubectlSession {
  /// Lists an object's events. For a cluster-scoped object, this searches all namespaces.
  mutating func events(about tree: Value, uid: String? = nil) throws(Halt) -> [Value] {
    let namespace = tree.text("metadata", "namespace")
    var apiRequest = Request(.list, Catalog.events, namespace: namespace)
    var terms = [
      "involvedObject.name=\(tree.name)",
      "involvedObject.namespace=\(namespace)",
    ]
    if tree.text("kind") != "Pod" { terms.append("involvedObject.kind=\(tree.text("kind"))") }
    terms.append("involvedObject.uid=\(uid ?? tree.runtimeUID)")
    apiRequest.fieldSelector = terms.joined(separator: ",")
    guard case .list(let list) = try request(apiRequest).body else { return [] }
    return list.records.map(\.tree)
  }

  /// Lists the objects of a resource. Returns none if the resource is unknown or the request fails.
  mutating func objects(
    _ resourceName: String, namespace: String, labels: String = "", fields: String = ""
  ) throws(Halt) -> [Value] {
    guard let kind = lookUpKind(resourceName) else { return [] }
    var apiRequest = Request(.list, kind, namespace: namespace)
    apiRequest.labelSelector = labels
    apiRequest.fieldSelector = fields
    guard case .list(let list) = try request(apiRequest).body else { return [] }
    return list.records.map(\.tree)
  }

  /// Gets one object, or the server's error. Both are nil if the resource is unknown.
  mutating func object(
    _ resourceName: String, namespace: String, name: String
  ) throws(Halt) -> (tree: Value?, problem: Status?) {
    guard let kind = lookUpKind(resourceName) else { return (nil, nil) }
    let response = try request(Request(.get, kind, namespace: namespace, name: name))
    return (response.record?.tree, response.failure)
  }
}
