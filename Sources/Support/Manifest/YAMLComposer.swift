internal import CYaml
import Tree

/// Builds a `YAMLTree` from libyaml's events, keeping duplicate keys and source positions. Errors
/// are worded as go-yaml words them.
struct YAMLComposer {
  private var parser = yaml_parser_t()
  private var event = yaml_event_t()
  private var tree = YAMLTree()
  private var anchors: [String: YAMLTree.Index] = [:]
  private var depth = 0
  /// The closing brackets of the flow collections that the parser is in; nil for block ones.
  private var closings: [Character?] = []
  /// True to behave as go-yaml v4 does, instead of v2.
  private var isVersion4: Bool = false
  private var isMasked: Bool = false

  /// Deeper trees are rejected, so that recursive code cannot overflow the stack.
  static let maximumDepth = 100

  /// Parses only the first document, as go-yaml v2 does.
  static func compose(_ text: [UInt8]) throws(YAMLError) -> YAMLTree {
    var result: Result<YAMLTree, YAMLError> = .success(YAMLTree())
    let masked: [UInt8]? = YAMLMask.applied(to: text)
    (masked ?? text).withUnsafeBufferPointer { buffer in
      var composer = YAMLComposer()
      composer.isMasked = masked != nil
      yaml_parser_initialize(&composer.parser)
      defer { yaml_parser_delete(&composer.parser) }
      yaml_parser_set_encoding(&composer.parser, YAML_UTF8_ENCODING)
      yaml_parser_set_input_string(&composer.parser, buffer.baseAddress, buffer.count)
      do throws(YAMLError) {
        try composer.document()
        result = .success(composer.tree)
      } catch {
        result = .failure(error)
      }
    }
    return try result.get()
  }

  /// Reads every document as go-yaml v4 does. A byte order mark selects the encoding.
  static func composeStream(_ text: [UInt8]) throws(YAMLError) -> [YAMLTree] {
    guard !text.isEmpty else { return [] }
    return try text.withUnsafeBufferPointer { buffer throws(YAMLError) in
      var composer = YAMLComposer()
      composer.isVersion4 = true
      yaml_parser_initialize(&composer.parser)
      defer { yaml_parser_delete(&composer.parser) }
      yaml_parser_set_input_string(&composer.parser, buffer.baseAddress, buffer.count)
      return try composer.documents()
    }
  }

  private mutating func documents() throws(YAMLError) -> [YAMLTree] {
    defer { yaml_event_delete(&event) }
    var trees: [YAMLTree] = []
    try next()  // The stream's start.
    try next()
    while event.type == YAML_DOCUMENT_START_EVENT {
      tree = YAMLTree()
      anchors = [:]
      try next()
      tree.root = try node()
      trees.append(tree)
      try next()  // The document's end.
      try next()
    }
    return trees
  }

  private mutating func document() throws(YAMLError) {
    defer { yaml_event_delete(&event) }
    try next()  // The stream's start.
    try next()
    guard event.type == YAML_DOCUMENT_START_EVENT else { return }
    try next()
    tree.root = try node()
    try next()  // The document's end; what follows is not read.
  }

  private mutating func next() throws(YAMLError) {
    yaml_event_delete(&event)
    guard yaml_parser_parse(&parser, &event) == 1 else { throw isVersion4 ? loadError : failure }
  }

  /// Parses the node that starts at the current event, and stops at the node's last event.
  private mutating func node() throws(YAMLError) -> YAMLTree.Index {
    depth += 1
    defer { depth -= 1 }
    guard depth <= Self.maximumDepth else {
      throw YAMLError(
        "exceeded max depth of \(Self.maximumDepth)", goLine: place.line, line: place.line,
        isTooDeep: true)
    }
    switch event.type {
    case YAML_SCALAR_EVENT: return try scalar()
    case YAML_SEQUENCE_START_EVENT: return try sequence()
    case YAML_MAPPING_START_EVENT: return try mapping()
    default: return try alias()
    }
  }

  private mutating func alias() throws(YAMLError) -> YAMLTree.Index {
    let name = string(event.data.alias.anchor) ?? ""
    guard let target = anchors[name] else {
      let problem = "unknown anchor '\(name)' referenced"
      throw isVersion4
        ? YAMLError(
          plain: "go-yaml load error in composer at L\(place.line).C\(place.column): \(problem)")
        : YAMLError(problem)
    }
    return add(.alias(target, name: name), tag: nil, anchor: nil)
  }

  private mutating func scalar() throws(YAMLError) -> YAMLTree.Index {
    let scalar = event.data.scalar
    let bytes = UnsafeBufferPointer(start: scalar.value, count: scalar.length)
    var text = String(decoding: bytes, as: UTF8.self)
    if isMasked {
      text = YAMLMask.removed(
        from: text, isDoubleQuoted: scalar.style == YAML_DOUBLE_QUOTED_SCALAR_STYLE)
    }
    if !isVersion4, scalar.style == YAML_PLAIN_SCALAR_STYLE, let closing = closings.last ?? nil,
      text.utf8.dropFirst().contains(UInt8(ascii: "?"))
    {
      throw unexpected(before: closing, line: event.start_mark.line)
    }
    return add(
      .scalar(text, isPlain: scalar.plain_implicit != 0), tag: string(scalar.tag),
      anchor: string(scalar.anchor))
  }

  private mutating func sequence() throws(YAMLError) -> YAMLTree.Index {
    let start = event.data.sequence_start
    let index = add(.sequence([]), tag: string(start.tag), anchor: string(start.anchor))
    var items: [YAMLTree.Index] = []
    closings.append(start.style == YAML_FLOW_SEQUENCE_STYLE ? "]" : nil)
    try next()
    while event.type != YAML_SEQUENCE_END_EVENT {
      items.append(try node())
      try next()
    }
    closings.removeLast()
    tree.nodes[index].content = .sequence(items)
    return index
  }

  private mutating func mapping() throws(YAMLError) -> YAMLTree.Index {
    let start = event.data.mapping_start
    let index = add(.mapping([]), tag: string(start.tag), anchor: string(start.anchor))
    var pairs: [(key: YAMLTree.Index, value: YAMLTree.Index)] = []
    closings.append(start.style == YAML_FLOW_MAPPING_STYLE ? "}" : nil)
    try next()
    while event.type != YAML_MAPPING_END_EVENT {
      let key = try node()
      try next()
      let value = try node()
      pairs.append((key, value))
      try next()
    }
    closings.removeLast()
    tree.nodes[index].content = .mapping(pairs)
    return index
  }

  private mutating func add(
    _ content: YAMLTree.Content, tag: String?, anchor: String?
  ) -> YAMLTree.Index {
    let index = tree.nodes.count
    tree.nodes.append(YAMLTree.Node(content: content, tag: tag, position: place))
    if let anchor { anchors[anchor] = index }
    return index
  }

  private var place: TextPosition {
    TextPosition(line: event.start_mark.line + 1, column: event.start_mark.column + 1)
  }

  private func string(_ pointer: UnsafeMutablePointer<yaml_char_t>?) -> String? {
    pointer.map { String(cString: $0) }
  }

  /// go-yaml's error for a flow collection that does not continue. Unlike today's libyaml, go-yaml ends
  /// plain scalars there at a question mark.
  private func unexpected(before closing: Character, line: Int) -> YAMLError {
    YAMLError(
      "did not find expected ',' or '\(closing)'", goLine: line == 0 ? nil : line, line: line + 1)
  }

  /// The parser's problem as go-yaml v4 reports it.
  private var loadError: YAMLError {
    let problem = parser.problem.map { String(cString: $0) } ?? ""
    guard parser.error != YAML_READER_ERROR else {
      let value = parser.problem_value < 0 ? "" : " (value: \(parser.problem_value))"
      return YAMLError(
        plain: "go-yaml load error in reader at <unknown position>: \(problem)\(value)")
    }
    func text(_ mark: yaml_mark_t) -> String { "L\(mark.line + 1).C\(mark.column + 1)" }
    var stage = parser.error == YAML_SCANNER_ERROR ? "scanner" : "parser"
    var range = text(parser.problem_mark)
    if let context = parser.context {
      stage += " (\(String(cString: context)))"
      if text(parser.context_mark) != range { range = text(parser.context_mark) + "-" + range }
    }
    return YAMLError(plain: "go-yaml load error in \(stage) at \(range): \(problem)")
  }

  /// The error as go-yaml's `parser.fail` reports it. Lines are counted from 0, except in scanner
  /// errors.
  private var failure: YAMLError {
    let problem =
      parser.problem.map { String(cString: $0) } ?? "unknown problem parsing YAML content"
    if problem == "found unexpected ':'", let closing = closings.last ?? nil {
      return unexpected(before: closing, line: parser.problem_mark.line)
    }
    var line = parser.problem_mark.line
    if line != 0 {
      if parser.error == YAML_SCANNER_ERROR { line += 1 }
    } else {
      line = parser.context_mark.line
    }
    return YAMLError(
      problem, goLine: line == 0 ? nil : line, line: parser.problem_mark.line + 1)
  }
}
