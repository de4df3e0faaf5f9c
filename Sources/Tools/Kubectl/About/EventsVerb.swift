import Cluster
import Flags
import Resources
import Tree

/// `kubectl events`, which lists events, oldest first.
struct EventsVerb: Verb {
  let path = ["events"]
  let flags =
    [
      FlagSpec.allNamespaces, FlagSpec.chunkSize, FlagSpec("for"), FlagSpec.noHeaders,
      FlagSpec("types", nil, .stringList), FlagSpec("watch", "w", .bool),
    ] + FlagSpec.output

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let types = flags.list("types")
    for type in types where !["normal", "warning"].contains(type.lowercased()) {
      throw kubectl.fail("valid --types are Normal or Warning")
    }
    var list = try request(flags, &kubectl)
    let format = try kubectl.outputFormat(flags)
    let response = try kubectl.requireSuccess(list)
    guard case .list(let found) = response.body else { return 1 }
    func matchesTypes(_ tree: Value) -> Bool {
      types.isEmpty || types.contains { $0.lowercased() == tree.text("type").lowercased() }
    }
    let trees = EventOrder.sorted(found.records.map(\.tree).filter(matchesTypes))
    var table = RememberedTable()
    if trees.isEmpty {
      if !flags.bool("watch") {
        kubectl.warn(
          flags.bool("all-namespaces")
            ? "No events found." : "No events found in \(kubectl.namespace) namespace.")
        return 0
      }
    } else if format.isStandard {
      var rows = flags.bool("no-headers") ? [] : [headers(flags)]
      rows += trees.map { row($0, flags, &kubectl) }
      kubectl.write(table.text(rows))
    } else {
      try kubectl.printObject(KubectlSession.list(of: trees), format, flags)
    }
    guard flags.bool("watch") else { return 0 }
    list.verb = .watch
    list.resourceVersion = found.resourceVersion
    guard case .watching(let watch) = try kubectl.requireSuccess(list).body else { return 0 }
    while let change = try kubectl.system.nextEvent(watch, for: .changes) {
      guard change.type != .deleted, matchesTypes(change.record.tree) else { continue }
      if format.isStandard {
        kubectl.write(table.text([row(change.record.tree, flags, &kubectl)]))
      } else {
        try kubectl.printObject(change.record.tree, format, flags)
      }
    }
    return 0
  }

  private func request(
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Request {
    var list = Request(
      .list, Catalog.events, namespace: flags.bool("all-namespaces") ? "" : kubectl.namespace)
    let involvedObject = flags.string("for")
    if involvedObject.isEmpty { return list }
    let parts = involvedObject.split(separator: "/", omittingEmptySubsequences: false).map(
      String.init)
    guard parts.count == 2, !parts[0].isEmpty, !parts[1].isEmpty else {
      throw kubectl.fail("--for must be in resource/name form")
    }
    guard let kind = kubectl.lookUpKind(parts[0]) else {
      throw .failure("the server doesn't have a resource type \(goQuoted(parts[0]))")
    }
    let resource = kubectl.resource(kind)
    list.fieldSelector =
      "involvedObject.apiVersion=\(resource.apiVersion),involvedObject.kind=\(resource.kind),involvedObject.name=\(parts[1])"
    return list
  }

  private func headers(_ flags: ParsedFlags) -> [String] {
    (flags.bool("all-namespaces") ? ["NAMESPACE"] : [])
      + ["LAST SEEN", "TYPE", "REASON", "OBJECT", "MESSAGE"]
  }

  private func row(
    _ event: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) -> [String] {
    let now = kubectl.system.now().unixSeconds
    let page = Description(now: now)
    let cells = [
      page.interval(event), event.text("type"), event.text("reason"),
      "\(event.text("involvedObject", "kind"))/\(event.text("involvedObject", "name"))",
      event.text("message").trimmed,
    ]
    return (flags.bool("all-namespaces") ? [event.text("metadata", "namespace")] : []) + cells
  }
}
