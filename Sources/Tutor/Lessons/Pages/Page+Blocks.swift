import Markdown
import Messages

extension Page {
  package mutating func show(_ blocks: [Block], _ values: LiveValues) {
    let folded: [Int?: [Block]] = Dictionary(grouping: blocks.filter { $0.fold != nil }, by: \.fold)
    var previous: Block?
    for block in blocks {
      if case .summary = block.content {
        show(fold: folded[block.fold] ?? [block], values)
      } else if block.fold == nil {
        if let previous, block.continuesList(of: previous) { needsBlank = false }
        show(block, values)
      }
      previous = block
    }
  }

  /// Shows a `<details>` element expanded. The first block is its summary.
  mutating func unfold(_ blocks: [Block], _ values: LiveValues) {
    say(.emphasis, summary(of: blocks, values))
    blank()
    show(blocks.foldContent, values)
  }

  private func summary(of fold: [Block], _ values: LiveValues) -> [Inline] {
    fold[0].inlines.isEmpty
      ? [.text(Text("Details", "详情")[language])] : values.filled(fold[0].inlines)
  }

  /// Shows a `<details>` element collapsed.
  private mutating func show(fold blocks: [Block], _ values: LiveValues) {
    let title: [Inline] = summary(of: blocks, values)
    var inner = Page(columns: columns, isAccessible: false, isStyled: true, language: language)
    inner.isLesson = isLesson
    if withholdsFolds {
      inner.say(.note, Text.solutionsWithheld[language])
    } else {
      inner.show(blocks.foldContent, values)
    }
    let number: Int? = folds.firstIndex { $0 == blocks[0].fold }.map { $0 + 1 }
    shownFolds += [number].compactMap(\.self)
    add(.details(title, inner.spans)) { page in
      // Only a lesson has the `details` command, so other sessions show the content at once.
      guard let number else {
        return page.withholdsFolds ? page.say(.note, title) : page.unfold(blocks, values)
      }
      let before: String = page.language == .english ? " (type " : "（输入 "
      let after: String = page.language == .english ? ")" : " 展开）"
      page.paragraph(
        title + [.text(before + "details \(number)" + after)], first: page.isAccessible ? "" : "+ ",
        rest: "  ", style: .hint)
    }
    blank()
  }

  private mutating func show(_ block: Block, _ values: LiveValues) {
    let commands: [String] = block.commands(isLesson: isLesson)
    let start: Int = spans.count
    blockCommands = commands
    margin = String(repeating: " ", count: min(3 * block.depth, columns / 2))
    defer {
      blockCommands = nil
      margin = ""
    }
    if let parts = block.browserText {
      let text: Passage = .paragraph(marker: "", values.filled(parts), .text, commands: commands)
      return add(parts.isEmpty ? .omitted : text) { $0.show(contentOf: block, values) }
    }
    show(contentOf: block, values)
    if block.depth > 0 || !block.actions.isEmpty,
      case .endOfPassage(let passage)? = spans[start...].last?.source
    {
      spans[spans.count - 1].source = .endOfPassage(
        .annotated(passage, depth: block.depth, block.actions))
    }
  }

  private mutating func show(contentOf block: Block, _ values: LiveValues) {
    switch block.content {
    case .paragraph(let parts): paragraph(values.filled(parts))
    case .item(let parts): paragraph(values.filled(parts), first: "- ", rest: "  ")
    case .numberedItem(let number, let parts): item("\(number). ", parts, values, .text)
    case .choice(let letter, let parts):
      paragraph(values.filled(parts), first: "  \(letter)  ", rest: "     ", style: .question)
    case .question(let parts):
      paragraph(values.filled(parts), first: "? ", rest: "  ", style: .question)
    case .quote(let parts) where isAccessible:
      let opening = Text("Quote: ", "引文：")[language]
      let closing = Text(" End of quote.", "引文结束。")[language]
      paragraph(values.filled([.text(opening)] + parts + [.text(closing)]), style: .quote)
    case .quote(let parts):
      paragraph(values.filled(parts), first: "│ ", rest: "│ ", style: .quote)
    case .table(var table):
      table.rows = table.rows.map { $0.map(values.filled) }
      add(.table(table, commands: blockCommands ?? [])) { $0.show(table) }
    case .code(let lines):
      add(.code(lines)) { $0.code(lines, prefix: "    ") }
    case .commands(let lines):
      for line in lines { command(line, values.tintedOutput(of: line)) }
    case .heading(let level, let parts, _):
      let parts: [Inline] = values.filled(parts)
      let marker: String =
        isStyled || isAccessible ? "" : String(repeating: "#", count: level) + " "
      add(.subheading(level: level, parts)) { $0.paragraph(parts, first: marker, style: .emphasis) }
    case .rule: add(.rule) { $0.verbatim(.rule, $0.isAccessible ? "\n" : "───\n") }
    case .image(let image):
      let name: String =
        image.description.isEmpty ? image.path : "\(image.description), \(image.path)"
      let label: String = Text("(Image: \(name))", "（图片：\(name)）")[language]
      if image.dataURL == nil {
        say(.note, label)
      } else {
        add(.image(image)) { $0.say(.note, label) }
      }
    case .summary, .include: break
    }
    blank()
  }
}

extension Block {
  fileprivate func continuesList(of previous: Block) -> Bool {
    switch (previous.content, content) {
    case _ where previous.fold != nil: false
    case (.item, .item), (.numberedItem, .numberedItem), (.choice, .choice), (.question, .choice):
      true
    case (.item, .numberedItem), (.numberedItem, .item): previous.depth != depth
    default: false
    }
  }
}

extension [Block] {
  fileprivate var foldContent: [Block] {
    dropFirst().map { block in
      var block: Block = block
      block.fold = nil
      return block
    }
  }
}

extension Page {
  /// The prefix of a checklist line.
  package func checkbox(_ isMet: Bool) -> String {
    guard isAccessible else { return isMet ? "  [x] " : "  [ ] " }
    return (isMet ? Text("Done: ", "已完成：") : Text("Not done yet: ", "尚未完成："))[language]
  }
}
