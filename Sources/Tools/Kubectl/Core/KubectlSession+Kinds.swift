import Cluster
import Resources
import Tree

extension KubectlSession {
  /// Every kind of the server, in its order.
  package mutating func kinds() -> [any KindType] { system.kinds() }

  package mutating func resource(_ kind: Int) -> Resource { system.kinds()[kind].resource }

  /// The kind that a word names: `pods`, `po`, `deployments.apps`, `deployments.v1.apps`; nil where there is none.
  package mutating func lookUpKind(_ word: String) -> Int? {
    // Expanding a short name drops the version.
    let older: Resource = OlderVersion.resource
    if [older.plural, older.singular].contains(where: {
      word.lowercased() == "\($0).\(older.version).\(older.group)"
    }) {
      olderVersions[ObjectKey("", "")] = older.apiVersion
    }
    return system.kinds().index(named: word)
  }

  package mutating func kind(named word: String) throws(Halt) -> Int {
    if let kind = lookUpKind(word) { return kind }
    explainUnknown(resource: word)
    NewerFeatures.report(kind: word, &system)
    throw unknownKind(word)
  }

  package func unknownKind(_ word: String) -> Halt {
    let name = word.split(separator: ".", omittingEmptySubsequences: false).first.map(String.init)
    return .failure("error: the server doesn't have a resource type \(goQuoted(name ?? word))")
  }

  /// The kinds that a word of a line names, several with commas, categories among them.
  package mutating func kinds(named words: String) throws(Halt) -> [Int] {
    var found: [Int] = []
    for word in words.split(separator: ",", omittingEmptySubsequences: false).map(String.init) {
      let members = category(word)
      for kind in members.isEmpty ? [try kind(named: word)] : members
      where !found.contains(kind) {
        found.append(kind)
      }
    }
    return found
  }

  /// The kinds of a category such as `all`.
  package mutating func category(_ word: String) -> [Int] {
    let resources = system.kinds().map(\.resource)
    return resources.indices.filter { resources[$0].categories.contains(word) }
  }

  /// The kind of a manifest's object; nil where the server has none.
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
  /// The kind that kubectl finds for a word.
  package func index(named word: String) -> Int? {
    let resources: [Resource] = map(\.resource)
    let parts: [String] = word.lowercased().split(separator: ".", omittingEmptySubsequences: false)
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
        // A group may be shortened to its beginning: `ingresses.networking`.
        isNamed($0) && ($0.group == group || !group.isEmpty && $0.group.hasPrefix(group + "."))
      }
  }
}
