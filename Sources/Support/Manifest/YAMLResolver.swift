import Tree

/// Converts a `YAMLTree` to a `Value` by resolving scalars, aliases and merge keys, as
/// sigs.k8s.io/yaml does.
struct YAMLResolver {
  private let tree: YAMLTree
  /// The anchored nodes being resolved, to detect one that contains itself.
  private var activeAnchors: [YAMLTree.Index] = []
  private var aliasDepth = 0
  private var depth = 0
  private var decodeCount = 0
  private var aliasCount = 0

  /// True if words such as `yes` and `n` are strings, as they are in YAML 1.2.
  private let keepsWords: Bool
  /// True to read as Compose does with go-yaml v4; see `ComposeYAML`.
  private var isCompose: Bool = false
  /// The keys that lead to the current node. Only Compose's messages need them.
  private var path: [String] = []

  private init(_ tree: YAMLTree, keepsWords: Bool) {
    self.tree = tree
    self.keepsWords = keepsWords
  }

  static func value(of tree: YAMLTree, keepsWords: Bool = false) throws(YAMLError) -> Value {
    guard let root = tree.root else { return .null }
    var resolver = YAMLResolver(tree, keepsWords: keepsWords)
    return try resolver.value(root)
  }

  static func composeValue(of tree: YAMLTree) throws(YAMLError) -> Value {
    guard let root = tree.root else { return .null }
    var resolver = YAMLResolver(tree, keepsWords: true)
    resolver.isCompose = true
    return try resolver.value(root)
  }

  private mutating func value(_ index: YAMLTree.Index) throws(YAMLError) -> Value {
    depth += 1
    defer { depth -= 1 }
    guard depth <= 2 * YAMLComposer.maximumDepth else {
      throw YAMLError("exceeded max depth of \(2 * YAMLComposer.maximumDepth)", isTooDeep: true)
    }
    try checkAliasing()
    let node = tree[index]
    switch node.content {
    case .alias(let target, let name):
      if activeAnchors.contains(target) {
        throw YAMLError("anchor '\(name)' value contains itself")
      }
      activeAnchors.append(target)
      aliasDepth += 1
      let value = try value(target)
      aliasDepth -= 1
      activeAnchors.removeLast()
      return value
    case .scalar(let text, let isPlain): return try scalar(text, isPlain: isPlain, node)
    case .sequence(let items):
      var values: [Value] = []
      for item in items { values.append(try value(item)) }
      return .array(values)
    case .mapping(let pairs):
      var fields = Fields()
      if isCompose {
        try readStrictly(pairs, into: &fields)
      } else {
        try read(pairs, into: &fields)
      }
      return .object(fields)
    }
  }

  /// Reads a mapping in order. A later key overrides an earlier one, whether either was written
  /// directly or merged with `<<`.
  private mutating func read(
    _ pairs: [(key: YAMLTree.Index, value: YAMLTree.Index)], into fields: inout Fields
  ) throws(YAMLError) {
    for (key, member) in pairs {
      if isMerge(tree[key]) {
        try merge(member, into: &fields)
      } else {
        let name = try self.name(key)
        let value = try value(member)
        switch name {
        case .text(let text): fields[text] = value
        case .impossible(let type, let key):
          throw YAMLError(
            plain: "unsupported map key of type: \(type), key: \(key), value: "
              + GoSyntax.text(value))
        }
      }
    }
  }

  /// Reads a mapping for Compose. Keys must be unique strings, and override those merged with `<<`.
  private mutating func readStrictly(
    _ pairs: [(key: YAMLTree.Index, value: YAMLTree.Index)], into fields: inout Fields
  ) throws(YAMLError) {
    var lines: [String: Int] = [:]
    for (key, member) in pairs {
      let name = try value(key)
      let line = tree[key].position.line
      guard let text = name.string else {
        let place = path.isEmpty ? "at top level" : "in " + path.joined(separator: ".")
        throw YAMLError(plain: "non-string key \(place): \(name.goPrinted)")
      }
      if let first = lines.updateValue(line, forKey: text) {
        throw YAMLError(
          "construct errors: line 1: line \(line): mapping key \(goQuoted(text)) already defined at line \(first)"
        )
      }
      if isMerge(tree[key]) { try merge(member, into: &fields) }
    }
    for (key, member) in pairs where !isMerge(tree[key]) {
      let name = try value(key).string ?? ""
      path.append(name)
      let content = try value(member)
      let tag = tree[tree.resolved(member)].tag ?? ""
      fields[name] = ComposeYAML.tags.contains(tag) ? .object([tag: content]) : content
      path.removeLast()
    }
  }

  private func isMerge(_ node: YAMLTree.Node) -> Bool {
    guard case .scalar("<<", let isPlain) = node.content else { return false }
    return isPlain && node.tag == nil || node.tag == "tag:yaml.org,2002:merge"
  }

  private mutating func merge(
    _ index: YAMLTree.Index, into fields: inout Fields
  ) throws(YAMLError) {
    let invalidMerge = YAMLError("map merge requires map or sequence of maps as the value")
    switch tree[index].content {
    case .mapping, .alias:
      guard case .mapping = tree[tree.resolved(index)].content else { throw invalidMerge }
      try mergeMembers(of: index, into: &fields)
    case .sequence(let items):
      for item in items.reversed() {
        guard case .mapping = tree[tree.resolved(item)].content else { throw invalidMerge }
        try mergeMembers(of: item, into: &fields)
      }
    case .scalar: throw invalidMerge
    }
  }

  private mutating func mergeMembers(
    of index: YAMLTree.Index, into fields: inout Fields
  ) throws(YAMLError) {
    guard case .object(let merged) = try value(index) else { return }
    for (name, value) in merged { fields[name] = value }
  }

  /// A mapping key converted for JSON, in which numbers and booleans become strings.
  private enum Name {
    case text(String)
    /// A key that sigs.k8s.io/yaml cannot convert to a string. It reports the error after reading
    /// the value.
    case impossible(type: String, key: String)
  }

  private mutating func name(_ index: YAMLTree.Index) throws(YAMLError) -> Name {
    if let name = infinity(tree[tree.resolved(index)]) { return .text(name) }
    switch try value(index) {
    case .string(let text): return .text(text)
    case .bool(let flag): return .text(flag ? "true" : "false")
    case .int(let number): return .text(String(number))
    case .decimal(let text):
      if let number = UInt64(text) {
        return .impossible(type: "uint64", key: "0x" + String(number, radix: 16))
      }
      return .text(DecimalText(text.utf8)?.general ?? text)
    case .null: return .impossible(type: "%!s(<nil>)", key: "<nil>")
    case .array(let items): throw YAMLError("invalid map key: \(GoSyntax.list(items))")
    case .object(let fields): throw YAMLError("invalid map key: \(GoSyntax.map(fields))")
    }
  }

  private func infinity(_ node: YAMLTree.Node) -> String? {
    guard case .scalar(let text, true) = node.content, case .special(let name) = YAMLScalar(text)
    else { return nil }
    return switch name {
    case "NaN": ".nan"
    case "-Inf": "-.inf"
    default: ".inf"
    }
  }

  private func scalar(
    _ text: String, isPlain: Bool, _ node: YAMLTree.Node
  ) throws(YAMLError) -> Value {
    let tag = node.tag.map { $0.replacingPrefix("tag:yaml.org,2002:", with: "!!") } ?? ""
    switch tag {
    case "": return isPlain ? try resolve(plain: text) : .string(text)
    case "!!binary":
      guard let bytes = Base64.decoded(text) else {
        throw YAMLError("!!binary value contains invalid base64 data")
      }
      return .string(String(decoding: bytes, as: UTF8.self))
    case "!!bool", "!!int", "!!float", "!!null", "!!timestamp":
      let found = GoSyntax.tag(of: text)
      guard found == tag || found == "!!int" && tag == "!!float" else {
        throw YAMLError("cannot decode \(found) `\(text)` as a \(tag)")
      }
      return try resolve(plain: text)
    default: return .string(text)  // `!!str`, and unknown tags.
    }
  }

  private func resolve(plain text: String) throws(YAMLError) -> Value {
    switch YAMLScalar(text) {
    case .null: return .null
    case .bool(let flag):
      return keepsWords && !["true", "false"].contains(text.lowercased())
        ? .string(text) : .bool(flag)
    case .int(let number): return .int(number)
    case .decimal(let digits): return Value(yamlDecimal: Self.float64(digits))
    case .special(let name): throw YAMLError(plain: "json: unsupported value: \(name)")
    case .timestamp where isCompose && text.utf8.count == 10:
      return .string(text + " 00:00:00 +0000 UTC")  // Compose prints the date as a Go time.
    case .timestamp, .merge, .string: return .string(text)
    }
  }

  /// A number rounded to 64-bit floating point, which is all that kubectl keeps of it.
  static func float64(_ text: String) -> String {
    guard let exact = DecimalText(text.utf8), exact.precision > 15, let number = Double(text)
    else { return text }
    return DecimalText("\(number)".utf8)?.json ?? text
  }

  /// go-yaml's guard against documents that expand exponentially through aliases.
  private mutating func checkAliasing() throws(YAMLError) {
    decodeCount += 1
    if aliasDepth > 0 { aliasCount += 1 }
    guard aliasCount > 100, decodeCount > 1_000 else { return }
    // 99 % of the nodes may come from aliases in a small document, 10 % in a large one.
    let permille: Int =
      switch decodeCount {
      case ...400_000: 990
      case 4_000_000...: 100
      default: 990 - 890 * (decodeCount - 400_000) / 3_600_000
      }
    if aliasCount * 1_000 > permille * decodeCount {
      throw YAMLError("document contains excessive aliasing")
    }
  }
}

extension String {
  fileprivate func replacingPrefix(_ prefix: String, with other: String) -> String {
    hasPrefix(prefix) ? other + dropFirst(prefix.count) : self
  }
}
