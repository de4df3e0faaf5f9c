import Lessons
import Messages
import Terminal
import Typography

/// Lays out a summary for one terminal window, leaving out its least important rows if it must.
package struct Screen {
  package typealias Row = [Span]
  /// Rows of a lower priority are left out first, from the bottom up.
  package enum Priority: Comparable { case low, spacing, high, required }
  package enum Mark { case passed, failed, partial, current, untouched }

  package let language: Language
  package let width: Int
  package var height: Int
  private let isUnicode: Bool
  private var blocks: [(rows: [Row], priority: Priority)] = []

  package init(_ profile: TerminalProfile, _ language: Language) {
    self.language = language
    width = min(max(profile.columns, 30), 100)
    // The command and the next prompt take a row each.
    height = profile.showsSummaries ? max(profile.rows, 20) - 2 : 10_000
    isUnicode = profile.drawsBoxes
  }

  /// The number of rows that remain free after the required rows added so far.
  package var room: Int {
    height - size(of: blocks.filter { $0.priority == .required }.flatMap(\.rows))
  }

  package var spans: [Span] {
    var kept: [(rows: [Row], priority: Priority)] = blocks
    while size(of: kept.flatMap(\.rows)) > height, let lowest = kept.map(\.priority).min(),
      lowest < .required, let index = kept.lastIndex(where: { $0.priority == lowest })
    {
      kept.remove(at: index)
    }
    return kept.flatMap(\.rows).flatMap { $0 + [Span(.text, "\n")] }
  }

  /// Adds rows that are shown or left out together.
  package mutating func add(_ rows: [Row], _ priority: Priority = .required) {
    blocks.append((rows, priority))
  }

  /// Adds one row, truncated to the width.
  package mutating func line(_ row: Row, _ priority: Priority = .required) {
    add([truncated(row, to: width)], priority)
  }

  package mutating func blank() { add([[]], .spacing) }

  // MARK: Rows

  /// Selects the text in the screen's language.
  package func tr(_ english: String, _ chinese: String) -> String {
    Text(english, chinese)[language]
  }

  package func wrapped(_ style: Span.Style, _ text: String) -> [Row] {
    text.wrapped(width: width).map { [Span(style, $0)] }
  }

  /// A command to copy. The terminal wraps a long one, because the tutor's prompt cannot continue it.
  package func command(_ line: String, indent: Int = 2) -> [Row] {
    [[Span(.command, "".padded(to: indent) + line)]]
  }

  /// The number of terminal rows that the rows occupy after wrapping.
  package func size(of rows: [Row]) -> Int {
    rows.map { 1 + ($0.map(\.text).joined().displayWidth - 1) / width }.reduce(0, +)
  }

  /// A label and as many of the items as fit one row.
  func list(_ label: String, _ items: [String]) -> Row {
    var text: String = ""
    for count in stride(from: min(items.count, width), through: 1, by: -1) {
      let rest: [String] = count < items.count ? [more(items.count - count)] : []
      text = (Array(items.prefix(count)) + rest).joined(separator: tr(", ", "，"))
      if (label + text).displayWidth <= width { break }
    }
    return [Span(.note, label), Span(.text, text)]
  }

  private func more(_ count: Int) -> String { tr("and \(count) more", "另有 \(count) 项") }

  private var gridColumns: Int { width < 72 ? 1 : 2 }
  var cellWidth: Int { (width + 2) / gridColumns - 2 }
  func gridHeight(_ count: Int) -> Int { (count + gridColumns - 1) / gridColumns }

  /// Arranges cells in columns that read downward, in at most `limit` rows. If they do not fit, the
  /// last cell says how many are left out.
  func grid(_ cells: [Row], limit: Int) -> [Row] {
    let count: Int = min(gridHeight(cells.count), max(1, limit))
    var shown: [Row] = Array(cells.prefix(count * gridColumns))
    if shown.count < cells.count {
      shown[shown.count - 1] = [Span(.note, "  " + more(cells.count - shown.count + 1))]
    }
    return (0..<count).map { index -> Row in
      let left: Row = truncated(shown[index], to: cellWidth)
      guard index + count < shown.count else { return left }
      let gap: String = "".padded(to: cellWidth + 2 - left.map(\.text).joined().displayWidth)
      return left + [Span(.text, gap)] + truncated(shown[index + count], to: cellWidth)
    }
  }

  func truncated(_ row: Row, to columns: Int) -> Row {
    var remaining: Int = columns
    return row.compactMap { span -> Span? in
      guard remaining > 0 else { return nil }
      defer { remaining -= span.text.displayWidth }
      return Span(span.style, span.text.truncated(to: remaining))
    }
  }

  /// Truncates or pads text to exactly this width.
  package func column(_ text: String, _ columns: Int) -> String {
    text.truncated(to: max(1, columns)).padded(to: columns)
  }

  package func mark(_ mark: Mark) -> Span {
    switch mark {
    case .passed: Span(.right, isUnicode ? "✓ " : "+ ")
    case .failed: Span(.wrong, isUnicode ? "✗ " : "x ")
    case .partial: Span(.hint, "~ ")
    case .current: Span(.command, "> ")
    case .untouched: Span(.text, "  ")
    }
  }

  /// A progress bar after two spaces; nothing in a narrow window.
  package func bar(_ value: Int, of total: Int, _ style: Span.Style = .right, length: Int = 20)
    -> Row
  {
    guard gridColumns > 1 else { return [] }
    let filled: Int = value > 0 ? max(1, min(value, total) * length / max(1, total)) : 0
    return [
      Span(style, "  " + String(repeating: isUnicode ? "█" : "#", count: filled)),
      Span(.note, String(repeating: isUnicode ? "░" : "-", count: length - filled)),
    ]
  }

  /// A domain's name up to its first comma, its score and a bar.
  func domain(_ name: String, percent: Int?, passMark: Int) -> Row {
    let score: String = (percent.map { "\($0)%" } ?? "-").padded(to: 5, alignment: .right)
    let text: String = "  " + column(Self.short(domain: name), min(42, width - 22)) + score
    let style: Span.Style = (percent ?? 0) < passMark ? .wrong : .right
    return [Span(.text, text)] + bar(percent ?? 0, of: 100, style, length: 10)
  }

  static func short(domain name: String) -> String { String(name.prefix { !",，".contains($0) }) }
}

extension TerminalProfile {
  /// Pipes and screen readers get full reports, which have no grids or bars.
  package var showsSummaries: Bool { isOutputTerminal && !isAccessible }

  package func show(_ spans: [Span]) {
    var printer = SpanPrinter(profile: self)
    for span in spans { printer.print(span) }
  }
}

extension Screen.Mark {
  package init(score: Int, of maximum: Int) {
    self = if score >= maximum { .passed } else if score > 0 { .partial } else { .failed }
  }
}
