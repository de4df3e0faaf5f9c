import Messages

/// Reads the rows of delimited UTF-8 text with RFC 4180 quoting and any line ending.
///
/// Unlike SwiftCSV, it keeps the range of each cell, so that a gradebook is filled in place.
struct CSVReader {
  /// A row as positions in the text, so that a cell can be replaced without touching the others.
  struct Row: Sendable {
    let line: Int
    let ranges: [Range<Int>]
    fileprivate let text: [UInt8]

    var cells: [String] { ranges.indices.map { self[$0] } }

    /// The trimmed content of a cell, which is empty past the end of the row.
    subscript(column: Int) -> String { content(of: column).trimmed }

    subscript(optional column: Int?) -> String { column.map { self[$0] } ?? "" }

    func content(of column: Int) -> String {
      guard column < ranges.count else { return "" }
      var rest = text[ranges[column]].drop { $0 == CSVReader.space }
      guard rest.first == CSVReader.quote else { return String(decoding: rest, as: UTF8.self) }
      var content: [UInt8] = []
      rest.removeFirst()
      while let byte = rest.popFirst() {
        if byte == CSVReader.quote {
          guard rest.first == CSVReader.quote else { break }
          rest.removeFirst()
        }
        content.append(byte)
      }
      return String(decoding: content + rest, as: UTF8.self)
    }
  }

  private static let maximumRows: Int = 100_000
  private static let maximumColumns: Int = 5_000
  private static let quote = UInt8(ascii: "\"")
  private static let space = UInt8(ascii: " ")

  let delimiter: [UInt8]
  private let text: [UInt8]
  private var position: Int = 0
  private var line: Int = 1
  private var rowCount: Int = 0

  init(text: [UInt8], delimiter: Character) {
    self.text = text
    self.delimiter = Array(delimiter.utf8)
  }

  /// Returns the next row that is not empty.
  mutating func next() throws(RosterError) -> Row? {
    while skipBlankLines() {
      rowCount += 1
      guard rowCount <= Self.maximumRows else {
        let limit = Self.maximumRows
        throw RosterError(line: line, message: Text("more than \(limit) rows", "超过 \(limit) 行"))
      }
      let start = line
      var ranges: [Range<Int>] = [try cell()]
      while isAtDelimiter {
        guard ranges.count < Self.maximumColumns else {
          let limit = Self.maximumColumns
          throw RosterError(
            line: start, message: Text("more than \(limit) columns", "超过 \(limit) 列"))
        }
        position += delimiter.count
        ranges.append(try cell())
      }
      _ = skipLineEnd()
      let row = Row(line: start, ranges: ranges, text: text)
      if ranges.indices.contains(where: { !row[$0].isEmpty }) { return row }
    }
    return nil
  }

  private var isAtDelimiter: Bool {
    position < text.count && text[position] == delimiter[0]
      && (delimiter.count == 1 || text[position...].starts(with: delimiter))
  }

  /// Skips lines that have only delimiters and spaces, of which a spreadsheet can export a million.
  /// Returns false at the end of the text.
  private mutating func skipBlankLines() -> Bool {
    var lineStart = position
    while position < text.count {
      if skipLineEnd() {
        lineStart = position
      } else if isAtDelimiter {
        position += delimiter.count
      } else if text[position] == Self.space {
        position += 1
      } else {
        position = lineStart
        return true
      }
    }
    return false
  }

  private mutating func skipLineEnd() -> Bool {
    guard position < text.count, text[position] == 10 || text[position] == 13 else { return false }
    let isPair = text[position] == 13 && position + 1 < text.count && text[position + 1] == 10
    position += isPair ? 2 : 1
    line += 1
    return true
  }

  /// Advances to the end of the current cell and returns its range, including any quotes.
  private mutating func cell() throws(RosterError) -> Range<Int> {
    let start = position
    while position < text.count, text[position] == Self.space { position += 1 }
    if position < text.count, text[position] == Self.quote { try skipQuotedText() }
    while position < text.count, text[position] != 10, text[position] != 13, !isAtDelimiter {
      position += 1
    }
    return start..<position
  }

  private mutating func skipQuotedText() throws(RosterError) {
    let start = line
    position += 1
    while position < text.count {
      if skipLineEnd() { continue }
      position += 1
      guard text[position - 1] == Self.quote else { continue }
      guard position < text.count, text[position] == Self.quote else { return }
      position += 1
    }
    throw RosterError(line: start, message: Text("a quotation mark is not closed", "引号没有闭合"))
  }
}
