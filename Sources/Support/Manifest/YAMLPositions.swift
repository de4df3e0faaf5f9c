import Tree

/// Finds the source position of a field path in a document.
struct YAMLPositions {
  private let tree: YAMLTree

  init(_ tree: YAMLTree) { self.tree = tree }

  func position(of path: String) -> TextPosition? {
    guard var node = tree.root else { return nil }
    var place = tree[node].position
    var rest = Substring(path)
    while !rest.isEmpty {
      if rest.first == "." { rest.removeFirst() }
      guard let step = step(from: tree.resolved(node), &rest) else { break }
      (node, place) = step
    }
    return place
  }

  private func step(
    from index: YAMLTree.Index, _ rest: inout Substring
  ) -> (node: YAMLTree.Index, place: TextPosition)? {
    switch tree[index].content {
    case .sequence(let items):
      guard rest.first == "[", let end = rest.firstIndex(of: "]"),
        let number = Int(rest[rest.index(after: rest.startIndex)..<end]),
        items.indices.contains(number)
      else { return nil }
      rest = rest[rest.index(after: end)...]
      return (items[number], tree[items[number]].position)
    case .mapping(let pairs):
      return member(of: pairs, &rest)
    case .scalar, .alias: return nil
    }
  }

  /// A member that `<<: *anchor` brings in. Merges within that anchor are not followed.
  private func mergedMember(
    of pairs: [(key: YAMLTree.Index, value: YAMLTree.Index)], _ rest: inout Substring
  ) -> (node: YAMLTree.Index, place: TextPosition)? {
    func isMerge(_ key: YAMLTree.Index) -> Bool {
      if case .scalar("<<", true) = tree[key].content { true } else { false }
    }
    guard let merge = pairs.first(where: { isMerge($0.key) }),
      case .mapping(let others) = tree[tree.resolved(merge.value)].content
    else { return nil }
    return member(of: others.filter { !isMerge($0.key) }, &rest)
  }

  /// Consumes the longest key that `rest` starts with, because keys can contain dots. A key may
  /// also be written as `[name]`.
  private func member(
    of pairs: [(key: YAMLTree.Index, value: YAMLTree.Index)], _ rest: inout Substring
  ) -> (node: YAMLTree.Index, place: TextPosition)? {
    var best: (length: Int, key: YAMLTree.Index, value: YAMLTree.Index)?
    for (key, value) in pairs {
      guard case .scalar(let name, _) = tree[tree.resolved(key)].content else { continue }
      for text in [name, "[\(name)]"] where rest.hasPrefix(text) && !text.isEmpty {
        let after = rest.dropFirst(text.count).first
        let ends = after == nil || after == "." || after == "["
        if ends, text.count >= best?.length ?? 0 { best = (text.count, key, value) }
      }
    }
    guard let best else { return mergedMember(of: pairs, &rest) }
    rest = rest.dropFirst(best.length)
    return (best.value, tree[best.key].position)
  }
}
