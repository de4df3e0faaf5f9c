import Cluster
import Flags
import Resources
import Tree

/// `kubectl api-resources`: every kind that the server knows.
struct APIResourcesVerb: Verb {
  let path = ["api-resources"]
  let flags = [
    FlagSpec("api-group"), FlagSpec("cached", nil, .bool), FlagSpec("categories", nil, .stringList),
    FlagSpec("namespaced", nil, .bool, default: "true"), FlagSpec.noHeaders,
    FlagSpec("output", "o"), FlagSpec("sort-by"), FlagSpec("verbs", nil, .stringList),
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.positional.isEmpty {
      throw usageError("unexpected arguments: [\(flags.positional.joined(separator: " "))]")
    }
    let output = flags.string("output")
    guard ["", "wide", "name"].contains(output) else {
      throw kubectl.fail("--output \(output) is not available")
    }
    guard ["", "name", "kind"].contains(flags.string("sort-by")) else {
      throw kubectl.fail("--sort-by accepts only name or kind")
    }
    if let status = try kubectl.getNonResource("/api?timeout=32s").failure {
      if !flags.bool("no-headers"), output != "name" {
        kubectl.write(TableWriter.text([Self.columns(output)]))
      }
      kubectl.warnOfDiscovery(status)
      throw kubectl.fail(status)
    }
    let resources = matchingResources(flags, &kubectl)
    let group: String? = flags.isSet("api-group") ? flags.string("api-group") : nil
    NewerFeatures.reportDiscovery(of: group, &kubectl.system)
    if output == "name" {
      for resource in resources { kubectl.print(resource.groupResource) }
      return try checkAggregatedAPIs(&kubectl)
    }
    var rows: [[String]] = []
    if !flags.bool("no-headers") {
      rows.append(Self.columns(output))
    }
    for resource in resources {
      var row = [
        resource.plural, resource.shortNames.joined(separator: ","), resource.apiVersion,
        String(resource.isNamespaced), resource.kind,
      ]
      if output == "wide" {
        row += [
          resource.verbs.joined(separator: ","), resource.categories.joined(separator: ","),
        ]
      }
      rows.append(row)
    }
    kubectl.write(TableWriter.text(rows))
    return try checkAggregatedAPIs(&kubectl)
  }

  /// Fails, after the list, if the server of an aggregated API does not respond.
  private func checkAggregatedAPIs(_ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    guard case .tree(let list) = try kubectl.getNonResource("/apis?timeout=32s").body else {
      return 0
    }
    let served =
      kubectl.kinds().map(\.resource.apiVersion) + [Catalog.newEvents.apiVersion]
      + OlderVersion.served
    let stale = (list["groups"]?.array ?? []).flatMap { $0["versions"]?.array ?? [] }
      .compactMap { $0["groupVersion"]?.string }.filter { !served.contains($0) }
    if stale.isEmpty { return 0 }
    let errors = stale.sortedByBytes().map { "\($0): stale GroupVersion discovery: \($0)" }
    throw kubectl.fail(
      "unable to retrieve the complete list of server APIs: " + errors.joined(separator: ", "))
  }

  private static func columns(_ output: String) -> [String] {
    ["NAME", "SHORTNAMES", "APIVERSION", "NAMESPACED", "KIND"]
      + (output == "wide" ? ["VERBS", "CATEGORIES"] : [])
  }

  private func matchingResources(_ flags: ParsedFlags, _ kubectl: inout KubectlSession)
    -> [Resource]
  {
    var resources =
      kubectl.kinds().map(\.resource).filter { !$0.kind.isEmpty } + [Catalog.newEvents]
    if flags.isSet("api-group") {
      resources.removeAll { $0.group != flags.string("api-group") }
    }
    if flags.isSet("namespaced") {
      resources.removeAll { $0.isNamespaced != flags.bool("namespaced") }
    }
    let verbs = flags.list("verbs")
    let categories = flags.list("categories")
    resources.removeAll { resource in
      !verbs.allSatisfy { resource.verbs.contains($0) }
        || !categories.allSatisfy { resource.categories.contains($0) }
    }
    let keys: [String] = resources.map { resource in
      switch flags.string("sort-by") {
      case "name": resource.plural
      case "kind": resource.kind
      default: resource.group + "\u{0}" + resource.plural
      }
    }
    let order = resources.indices.sorted {
      keys[$0] == keys[$1] ? $0 < $1 : keys[$0].precedes(keys[$1])
    }
    return order.map { resources[$0] }
  }
}

extension KubectlSession {
  /// Prints the warning that client-go logs when API discovery fails.
  fileprivate mutating func warnOfDiscovery(_ status: Status) {
    let reason = "couldn't get current server API group list: \(status.errorText)"
    warn(
      "E\(logStamp())       1 memcache.go:265] \"Unhandled Error\" err=\(goQuoted(reason))")
  }
}

/// `kubectl api-versions`, which lists the served API groups and versions.
struct APIVersionsVerb: Verb {
  let path = ["api-versions"]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.positional.isEmpty {
      throw usageError("unexpected arguments: [\(flags.positional.joined(separator: " "))]")
    }
    if let status = try kubectl.getNonResource("/api?timeout=32s").failure {
      kubectl.warnOfDiscovery(status)
      throw kubectl.fail("couldn't get available api versions from server: \(status.errorText)")
    }
    var versions = OlderVersion.served
    for resource in kubectl.kinds().map(\.resource).filter({ !$0.kind.isEmpty }) + [
      Catalog.newEvents
    ]
    where !versions.contains(resource.apiVersion) {
      versions.append(resource.apiVersion)
    }
    // This is the only API group that the simulation lacks entirely.
    NewerFeatures.reportDiscovery(of: "resource.k8s.io", &kubectl.system)
    for version in versions.sortedByBytes() { kubectl.print(version) }
    return 0
  }
}
