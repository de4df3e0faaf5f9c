import Cluster
import Kubectl
import Resources

// Finds kinds and objects by the words that kubectl takes.
extension Snapshot {
  /// The kind behind a word as kubectl takes it.
  package func kind(_ word: String) -> Int? { world.api.types.index(named: word) }

  /// The object behind `pod/web`, `deploy/web`, or `node/node-1`, `ns:` apart: `dev:pod/web`.
  package func object(_ text: String) -> (kind: Int, key: ObjectKey)? {
    var text = text
    var namespace = "default"
    if let colon = text.firstIndex(of: ":") {
      namespace = String(text[..<colon])
      text = String(text[text.index(after: colon)...])
    }
    let parts = text.split(separator: "/", omittingEmptySubsequences: false).map(String.init)
    guard parts.count == 2, !parts[1].isEmpty, let kind = kind(parts[0]) else { return nil }
    let isNamespaced = world.api.type(kind).resource.isNamespaced
    return (kind, ObjectKey(isNamespaced ? namespace : "", parts[1]))
  }

  /// An object at the front of words and what comes after it: `pod/web .spec`, or `pod web .spec` as kubectl takes it too.
  package func object(
    in words: [String]
  ) -> (name: String, kind: Int, key: ObjectKey, rest: ArraySlice<String>)? {
    guard let first = words.first else { return nil }
    if let found = object(first) { return (first, found.kind, found.key, words.dropFirst()) }
    guard words.count > 1, !words[1].hasPrefix("."), !words[1].contains("/") else { return nil }
    let name = first + "/" + words[1]
    return object(name).map { (name, $0.kind, $0.key, words.dropFirst(2)) }
  }

  package func names(of kind: Int, in namespace: String) -> [String] {
    let isNamespaced = world.api.type(kind).resource.isNamespaced
    return world.api.store.tables[kind].sorted(namespace: isNamespaced ? namespace : nil)
      .prefix(500).map(\.name)
  }
}
