import Cluster
import Flags
import Tree

/// `kubectl describe`, which prints the details of objects and their events.
struct DescribeVerb: Verb {
  let path = ["describe"]
  let flags =
    [
      FlagSpec.allNamespaces, FlagSpec.labelSelector, FlagSpec.chunkSize,
      FlagSpec("show-events", nil, .bool, default: "true"),
    ] + FlagSpec.files

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if flags.positional.isEmpty, flags.list("filename").isEmpty, !flags.isSet("kustomize") {
      throw kubectl.fail(
        "You must specify the type of resource to describe. Use \"kubectl api-resources\" for a complete list of supported resources."
      )
    }
    var listing = try Listing(flags, &kubectl)
    try listing.fetch(asTable: false, &kubectl)
    var trees: [Value] = listing.parts.flatMap { $0.records.map(\.tree) }
    let usesEventsFlag: Bool =
      flags.isSet("show-events") || !kubectl.release.has(.describeEventsOfOneObject)
    // By default, newer releases show events only for a single object.
    let showsEvents: Bool =
      usesEventsFlag ? flags.bool("show-events") : trees.count == 1 && listing.halt == nil
    if trees.isEmpty, listing.isSingle, let part = listing.parts.first,
      flags.positional.count == 2
    {
      trees = try matching(part, &kubectl)
      if !trees.isEmpty {
        for tree in trees {
          kubectl.write(try text(tree, showsEvents: showsEvents, &kubectl))
          kubectl.print("")
        }
        return 0
      }
    }
    for (index, tree) in trees.enumerated() {
      if index > 0 { kubectl.write("\n\n") }
      kubectl.write(try text(tree, showsEvents: showsEvents, &kubectl))
    }
    if trees.isEmpty, listing.isComplete {
      kubectl.warn(
        flags.bool("all-namespaces")
          ? "No resources found"
          : "No resources found in \(kubectl.namespace) namespace.")
    }
    if let halt = listing.halt { throw halt }
    return 0
  }

  /// Returns the objects whose names start with the requested name, for when no name matches
  /// exactly.
  private func matching(
    _ part: Listing.Part, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [Value] {
    let apiRequest = Request(.list, part.kind, namespace: part.request.namespace)
    guard case .list(let list) = try kubectl.request(apiRequest).body else { return [] }
    return list.records.filter { $0.name.hasPrefix(part.request.name) }.map(\.tree)
  }

  private func text(
    _ tree: Value, showsEvents: Bool, _ kubectl: inout KubectlSession
  ) throws(Halt) -> String {
    let version = tree.text("apiVersion")
    let group = version.contains("/") ? String(version.prefix { $0 != "/" }) : ""
    let describer = KindDescribers.describer(tree.text("kind"), group: group)
    var page = Description(now: kubectl.system.now().unixSeconds, release: kubectl.release)
    try describer.describe(tree, &page, &kubectl)
    if describer.showsEvents, showsEvents {
      var events = try kubectl.events(about: tree)
      if tree.text("kind") == "Node" {
        events += try kubectl.events(about: tree, uid: tree.name)
      }
      page.events(events)
    }
    return page.text
  }
}
