extension ManifestDocument {
  /// The keys that repeat an earlier key of their mapping, whose value is then lost.
  package var duplicateKeys: [(name: String, earlierLine: Int, line: Int)] {
    var found: [(name: String, earlierLine: Int, line: Int)] = []
    for node in tree.nodes {
      guard case .mapping(let pairs) = node.content else { continue }
      var lines: [String: Int] = [:]
      for (key, _) in pairs {
        guard case .scalar(let name, _) = tree[tree.resolved(key)].content, name != "<<" else {
          continue
        }
        let line: Int = tree[key].position.line + firstLine - 1
        if let earlier = lines.updateValue(line, forKey: name) {
          found.append((name, earlier, line))
        }
      }
    }
    return found
  }
}
