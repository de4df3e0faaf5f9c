import Cluster
import Resources
import Tree

// Resolves resource names to kinds. A kind is identified by its index in `kinds()`.
extension KubectlSession {
  /// Returns every kind that the API server serves, in the server's order.
  package mutating func kinds() -> [any KindType] { system.kinds() }

  package mutating func resource(_ kind: Int) -> Resource { system.kinds()[kind].resource }

  /// Returns the kind for a resource name such as `pods`, `po`, `deployments.apps` or
  /// `deployments.v1.apps`, or nil if there is none. If the name selects the older autoscaler
  /// version, later requests use that version.
  package mutating func lookUpKind(_ resourceName: String) -> Int? {
    // Expanding a short name drops the version.
    let older: Resource = OlderVersion.resource
    if [older.plural, older.singular].contains(where: {
      resourceName.lowercased() == "\($0).\(older.version).\(older.group)"
    }) {
      // The empty key stands for every autoscaler.
      olderVersions[ObjectKey("", "")] = older.apiVersion
    }
    return system.kinds().index(named: resourceName)
  }

  /// Like `lookUpKind`, but fails if the server has no such kind.
  package mutating func kind(named resourceName: String) throws(Halt) -> Int {
    if let kind = lookUpKind(resourceName) { return kind }
    explainUnknown(resource: resourceName)
    NewerFeatures.report(kind: resourceName, &system)
    throw unknownKind(resourceName)
  }

  package func unknownKind(_ resourceName: String) -> Halt {
    let name = resourceName.split(separator: ".", omittingEmptySubsequences: false).first.map(
      String.init)
    return .failure(
      "error: the server doesn't have a resource type \(goQuoted(name ?? resourceName))")
  }

  /// Resolves a comma-separated list of resource names and categories, without duplicates.
  package mutating func kinds(named list: String) throws(Halt) -> [Int] {
    var found: [Int] = []
    for resourceName in list.split(separator: ",", omittingEmptySubsequences: false).map(
      String.init)
    {
      let members = category(resourceName)
      for kind in members.isEmpty ? [try kind(named: resourceName)] : members
      where !found.contains(kind) {
        found.append(kind)
      }
    }
    return found
  }

  /// The kinds of a category such as `all`.
  package mutating func category(_ resourceName: String) -> [Int] {
    let resources = system.kinds().map(\.resource)
    return resources.indices.filter { resources[$0].categories.contains(resourceName) }
  }

  /// Returns the kind for a manifest's `apiVersion` and `kind`, or nil if it is not served.
  package mutating func kind(apiVersion: String, kind: String) -> Int? {
    if OlderVersion.structure(apiVersion, of: kind) != nil { return Catalog.autoscalers }
    let kinds = system.kinds()
    // kubectl also maps a kind in lowercase, which the server then refuses.
    return kinds.firstIndex { $0.resource.kind == kind && $0.resource.apiVersion == apiVersion }
      ?? kinds.firstIndex {
        $0.resource.apiVersion == apiVersion && $0.resource.kind.lowercased() == kind
      }
  }
}

extension [any KindType] {
  /// Returns the index of the kind that matches `NAME`, `NAME.GROUP` or `NAME.VERSION.GROUP`.
  package func index(named resourceName: String) -> Int? {
    let resources: [Resource] = map(\.resource)
    let parts: [String] = resourceName.lowercased().split(
      separator: ".", omittingEmptySubsequences: false
    )
    .map(String.init)
    let name: String = parts[0]
    if parts.count == 1 {
      return resources.firstIndex { $0.plural == name || $0.singular == name }
        ?? resources.firstIndex { $0.shortNames.contains(name) }
    }
    let group: String = parts.dropFirst().joined(separator: ".")
    let groupAfterVersion: String = parts.dropFirst(2).joined(separator: ".")
    func isNamed(_ resource: Resource) -> Bool {
      resource.plural == name || resource.singular == name || resource.shortNames.contains(name)
    }
    return resources.firstIndex {
      isNamed($0) && parts.count > 2 && $0.group == groupAfterVersion
        && ($0.version == parts[1] || OlderVersion.served.contains($0.group + "/" + parts[1]))
    }
      ?? resources.firstIndex {
        // A prefix of the group also matches, as in `ingresses.networking`.
        isNamed($0) && ($0.group == group || !group.isEmpty && $0.group.hasPrefix(group + "."))
      }
  }
}
