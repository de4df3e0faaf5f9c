import Cluster
import Narration
import Resources
import Snapshots
import Store
import Timeline

// Resolves the subject of a `why` whose arguments are missing or incomplete.
extension Snapshot {
  /// The event that the learner has stepped to, or else the latest event worth explaining. Nil if
  /// there is none yet.
  var eventInQuestion: JournalEntry? {
    let journal = world.journal
    if isAtEvent { return journal.last }
    for number in (timeline.start..<max(timeline.start, journal.count)).reversed() {
      guard let entry = journal[number] else { return nil }
      if isWorthAsking(entry) { return entry }
    }
    return nil
  }

  /// True if an event changed something other than Leases and Events, is a Docker request that
  /// modifies state, or is an error response to a process.
  private func isWorthAsking(_ entry: JournalEntry) -> Bool {
    let changes = entry.revisions.lazy.compactMap { world.api.store.change($0) }
    if changes.contains(where: { ![Catalog.leases, Catalog.events].contains($0.kind) }) {
      return true
    }
    switch entry.signal.body {
    case .dockerRequest(let request, _, _):
      if case .wait = request { return false }
      return !request.isReading
    case .response(let response, .process, _): return response.failure != nil
    default: return false
    }
  }

  /// Normalizes the object in the arguments to `NAMESPACE:KIND/NAME`. Returns nil if `-n` has no
  /// value.
  ///
  /// The namespace comes from `-n`, `--namespace` or `NAMESPACE/KIND/NAME`. Without one, an object
  /// that is not in `default` is found if exactly one other namespace has it.
  func qualified(_ arguments: [String]) -> [String]? {
    var words: [String] = []
    var rest: ArraySlice<String> = arguments[...]
    var namespace: String?
    while let word = rest.popFirst() {
      if word == "-n" || word == "--namespace" {
        guard let value = rest.popFirst() else { return nil }
        namespace = value
      } else if let prefix = ["--namespace=", "-n=", "-n"].first(where: word.hasPrefix) {
        namespace = String(word.dropFirst(prefix.count))
      } else {
        words.append(word)
      }
    }
    guard let first = words.first, !first.contains(":") else { return words }
    let parts: [Substring] = first.split(separator: "/")
    if parts.count == 3 {
      namespace = String(parts[0])
      words[0] = parts[1] + "/" + parts[2]
    }
    words = withKind(words, in: namespace ?? "default")
    guard let object = object(in: words) else { return words }
    if namespace == nil, lastChange(of: object.kind, object.key, nil) == nil {
      let found: [any Record] = world.api.store.tables[object.kind].sorted(namespace: nil) {
        $0.name == object.key.name
      }
      if found.count == 1 { namespace = found[0].namespace }
    }
    guard let namespace, !namespace.isEmpty else { return words }
    return [namespace + ":" + object.name] + object.rest
  }

  /// Expands a bare name such as `web` to `deployment/web`, using the first kind that has an object
  /// with that name. Owners take precedence over what they own.
  private func withKind(_ words: [String], in namespace: String) -> [String] {
    guard let name = words.first, !name.contains("/"), kind(name) == nil else { return words }
    guard Investigation(self).dockerSubject(named: name, prefix: "container") == nil else {
      return words
    }
    let kinds: [Int] =
      Catalog.workloadKinds + [
        Catalog.nodes, Catalog.claims, Catalog.volumes, Catalog.index(of: Ingress.self),
      ]
    let found = kinds.first { kind in
      let isNamespaced = world.api.type(kind).resource.isNamespaced
      return world.api.store.get(kind, ObjectKey(isNamespaced ? namespace : "", name)) != nil
    }
    guard let found else { return words }
    return [world.api.type(found).resource.singular + "/" + name] + words.dropFirst()
  }
}
