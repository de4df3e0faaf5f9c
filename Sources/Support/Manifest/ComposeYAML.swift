import Tree

/// YAML as Docker Compose reads it with go-yaml v4: YAML 1.2 booleans, unique string keys, and UTF-8 or UTF-16.
package enum ComposeYAML {
  /// A value with one of these tags is returned as a mapping with the tag as its only key.
  package static let tags: [String] = ["!reset", "!override"]

  package static func documents(in text: String) throws(YAMLError) -> [Value] {
    var documents: [Value] = []
    for tree in try YAMLComposer.composeStream(text.bytes) {
      documents.append(try YAMLResolver.composeValue(of: tree))
    }
    return documents
  }

  /// The line of a path in the first document, or of its nearest parent.
  package static func line(of path: String, in text: String) -> Int? {
    (try? YAMLComposer.composeStream(text.bytes))?.first.flatMap {
      YAMLPositions($0).position(of: path)?.line
    }
  }
}
