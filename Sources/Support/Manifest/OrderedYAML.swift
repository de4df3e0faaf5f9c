import Tree

/// Converts YAML 1.2 to JSON with the keys in their original order, which `Value` does not keep.
package enum OrderedYAML {
  package static func json(ofDocumentsIn text: String) throws(YAMLError) -> [String] {
    try YAMLComposer.composeStream(text.bytes).map { tree throws(YAMLError) in
      json(try YAMLResolver.value(of: tree, keepsWords: true), tree.root, tree)
    }
  }

  private static func json(_ value: Value, _ index: YAMLTree.Index?, _ tree: YAMLTree) -> String {
    switch (value, index.map { tree[tree.resolved($0)].content }) {
    case (.array(let items), .sequence(let nodes)?):
      return "[" + zip(items, nodes).map { json($0, $1, tree) }.joined(separator: ",") + "]"
    case (.object(let fields), .mapping(let pairs)?):
      var nodes: [String: YAMLTree.Index] = [:]
      for (key, node) in pairs {
        if case .scalar(let name, _) = tree[key].content { nodes[name] = node }
      }
      let members: [String] = fields.sorted { nodes[$0.key] ?? 0 < nodes[$1.key] ?? 0 }
        .map { Value.string($0.key).json() + ":" + json($0.value, nodes[$0.key], tree) }
      return "{" + members.joined(separator: ",") + "}"
    default: return value.json()
    }
  }
}
