import Tree

/// Flattens cmark-gfm's tree into blocks.
struct BlockBuilder {
  /// Markup that is nested more deeply is shown as plain text.
  static let maximumDepth: Int = 12

  private struct Nesting {
    var lists: Int = 0
    var quotes: Int = 0
  }

  private(set) var document = MarkdownDocument()
  private let source: MarkdownSource
  private var browserText: [Inline]?
  private var nonCommands: [String] = []
  private var openFolds: [(id: Int, line: Int)] = []
  /// The latest number of a top-level list under this heading.
  private var lastNumber: Int?

  init(_ source: MarkdownSource) { self.source = source }

  mutating func add(document root: MarkdownNode) {
    let nodes: [MarkdownNode] = root.children
    for (index, node) in nodes.enumerated() {
      guard let number = node.listStart else {
        add(node, Nesting())
        continue
      }
      // Treat a lone numbered item as a paragraph, because an explanation often starts with its
      // answer: `64. A bridge is not a router.`
      let following: Int? = nodes[(index + 1)...]
        .first { $0.kind == .heading || $0.listStart != nil }?.listStart
      if node.children.count > 1 || lastNumber == number - 1 || source.dialect == .scenario
        || following == number || following == number + 1
      {
        add(node, Nesting())
        lastNumber = number + node.children.count - 1
      } else {
        let marker: Substring = line(of: node).text.drop { $0 == " " }.prefix { $0 != " " }
        add(item: node.children[0], Nesting()) {
          .paragraph(([.text(marker + ($0.isEmpty ? "" : " "))] + $0).merged)
        }
      }
    }
    closeFolds()
  }

  private func line(of node: MarkdownNode) -> MarkdownSource.Line {
    source.lines[min(max(node.line, 0), source.lines.count - 1)]
  }

  private mutating func add(_ node: MarkdownNode, _ nesting: Nesting) {
    guard nesting.lists + nesting.quotes <= Self.maximumDepth else {
      return append(.paragraph([.text(Masking.restored(node.plainText).trimmed)]), node, nesting)
    }
    switch node.kind {
    case .paragraph?: add(paragraph: node, nesting)
    case .heading?:
      let text: String = Masking.restored(line(of: node).text)
      let title: String? = text.hasPrefix("#") ? text.drop { $0 == "#" }.trimmed : nil
      if source.dialect == .lesson, node.headingLevel < 3 { closeFolds() }
      lastNumber = nil
      add(node, nesting) { .heading(node.headingLevel, $0.read(node), source: title) }
    case .quote?:
      let inner = Nesting(lists: nesting.lists, quotes: nesting.quotes + 1)
      for child in node.children { add(child, inner) }
    case .list?:
      for (index, item) in node.children.enumerated() {
        add(item: item, nesting) { parts in
          node.listStart.map { .numberedItem($0 + index, parts) } ?? .item(parts)
        }
      }
    case .table?:
      add(node, nesting) { reader in
        let rows: [[[Inline]]] = node.children.map { $0.children.map { reader.read($0) } }
        return .table(MarkdownTable(rows: rows, alignments: node.alignments))
      }
    case .codeBlock?: add(code: node, nesting)
    case .rule?: append(.rule, node, nesting)
    default: append(.paragraph([.text(Masking.restored(node.plainText).trimmed)]), node, nesting)
    }
  }

  private mutating func add(
    item: MarkdownNode, _ nesting: Nesting, as content: ([Inline]) -> Block.Content
  ) {
    var children: ArraySlice<MarkdownNode> = item.children[...]
    let first: MarkdownNode? = children.first?.kind == .paragraph ? children.popFirst() : nil
    add(item, nesting) { reader in content(first.map { reader.read($0) } ?? []) }
    for child in children { add(child, Nesting(lists: nesting.lists + 1, quotes: nesting.quotes)) }
  }

  private mutating func add(paragraph node: MarkdownNode, _ nesting: Nesting) {
    switch line(of: node).annotation {
    case .question?: add(node, nesting) { .question($0.read(node)) }
    case .choice(let letter)?: add(node, nesting) { .choice(letter, $0.read(node)) }
    case .summary?:
      openFolds.append((document.blocks.count, line(of: node).number))
      add(node, nesting) { .summary($0.read(node)) }
    case .endOfDetails?: _ = openFolds.popLast()
    case .directive("browser", let value)?:
      browserText = MarkdownDocument("? " + value).blocks.first?.inlines ?? []
    case .directive("not commands", let value)?:
      nonCommands = value.split(separator: " ").map(String.init)
    case .directive("scenario text", let path)?: append(.include(path), node, nesting)
    case .directive?: break
    case .action?, nil:
      add(node, nesting) { reader in
        let parts: [Inline] = reader.read(node)
        if parts.isEmpty { return nil }
        return nesting.quotes > 0 ? .quote(parts) : .paragraph(parts)
      }
    }
  }

  /// Adds an indented block as a paragraph, and returns true, if it contains one of the tutor's
  /// live values and so was meant as text.
  private mutating func add(indentedText node: MarkdownNode, _ nesting: Nesting) -> Bool {
    // Fenced code is not masked.
    let words: [Substring] = node.literal
      .split(separator: Character(Masking.liveStart), omittingEmptySubsequences: false).dropFirst()
      .map { Masking.restored(String($0)).drop { $0 == " " }.prefix { $0.isASCII && $0.isLetter } }
    let values: [Substring] = [
      "points", "possible", "solved", "tasks", "right", "predictions", "answer", "truth", "tries",
      "count",
    ]
    guard words.contains(where: values.contains) else {
      if words.contains(where: { $0 == "kubectl" || $0 == "docker" }) {
        document.warnings.append(
          MarkdownProblem(line(of: node).number, "{{…}} is not evaluated in code that is indented"))
      }
      return false
    }
    let text = MarkdownDocument("? " + Masking.restored(node.literal))
    append(.paragraph(text.blocks.flatMap(\.inlines)), node, nesting)
    return true
  }

  private mutating func add(code node: MarkdownNode, _ nesting: Nesting) {
    if add(indentedText: node, nesting) { return }
    let lines: [String] = Masking.restored(node.literal)
      .split(separator: "\n", omittingEmptySubsequences: false).dropLast().map(String.init)
    guard node.fenceInfo == "console", source.dialect == .lesson else {
      var action: CodeAction?
      if case .action(let marker)? = line(of: node).annotation {
        action = CodeAction(marker.dropFirst(2).prefix { $0 != "}" }, lines.joined(separator: "\n"))
      }
      let count: Int = document.blocks.count
      append(.code(lines), node, nesting, actions: action.map { [$0] } ?? [])
      let language: String = node.fenceInfo.prefix(while: \.isLetter).lowercased()
      if document.blocks.count > count, ["bash", "sh", "shell"].contains(language) {
        document.blocks[count].isShell = true
      }
      return
    }
    let commands: [String] = lines.filter { !$0.allSatisfy(\.isWhitespace) }
    guard !commands.isEmpty, commands.allSatisfy({ $0.hasPrefix("$ ") }) else {
      let problem = MarkdownProblem(
        line(of: node).number,
        "each line of a console block must start with \"$ \"; kubestep adds the output")
      // Other fences were text in 0.7.0, so they must still load.
      if line(of: node).text.hasPrefix("```c") { return document.errors.append(problem) }
      document.warnings.append(problem)
      return append(.code(lines), node, nesting)
    }
    append(.commands(commands.map { String($0.dropFirst(2)) }), node, nesting)
  }

  /// Adds a block with text, and then the images in that text.
  private mutating func add(
    _ node: MarkdownNode, _ nesting: Nesting, content: (inout InlineBuilder) -> Block.Content?
  ) {
    var reader = InlineBuilder(source.dialect)
    if let content = content(&reader) { append(content, node, nesting, actions: reader.actions) }
    for image in reader.images { append(.image(image), node, nesting) }
    let number: Int = line(of: node).number
    document.warnings += reader.warnings.map { MarkdownProblem(number, $0) }
  }

  private mutating func append(
    _ content: Block.Content, _ node: MarkdownNode, _ nesting: Nesting, actions: [CodeAction] = []
  ) {
    var block = Block(content: content, line: line(of: node).number)
    block.browserText = browserText.take()
    block.nonCommands = nonCommands
    block.depth = nesting.lists
    block.fold = openFolds.last?.id
    block.actions = actions
    document.blocks.append(block)
  }

  private mutating func closeFolds() {
    document.warnings += openFolds.map { MarkdownProblem($0.line, "missing </details>") }
    openFolds = []
  }
}
