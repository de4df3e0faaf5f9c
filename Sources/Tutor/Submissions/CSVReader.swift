import Resources

/// Reads the rows of delimited text with RFC 4180 quoting and any line ending.
struct CSVReader {
  struct Row {
    let line: Int
    let cells: [String]

    subscript(column: Int) -> String { column < cells.count ? cells[column] : "" }
  }

  private let delimiter: Character
  private var rest: Substring
  private var line: Int = 1

  init(text: String, delimiter: Character) {
    self.delimiter = delimiter
    rest = text[...]
  }

  /// Returns the next row that is not empty, with its cells trimmed.
  mutating func next() throws(RosterError) -> Row? {
    while !rest.isEmpty {
      let start = line
      var cells: [String] = []
      repeat { cells.append(try cell()) } while rest.popFirst() == delimiter
      line += 1
      if cells.contains(where: { !$0.isEmpty }) { return Row(line: start, cells: cells) }
    }
    return nil
  }

  private mutating func cell() throws(RosterError) -> String {
    rest = rest.drop { $0 == " " }
    let quoted = rest.first == "\"" ? try quotedText() : ""
    let unquoted = rest.prefix { $0 != delimiter && !Self.isLineEnd($0) }
    rest = rest[unquoted.endIndex...]
    return (quoted + unquoted).trimmed
  }

  private mutating func quotedText() throws(RosterError) -> String {
    let start = line
    var text = ""
    rest.removeFirst()
    while let character = rest.popFirst() {
      if character == "\"" {
        guard rest.first == "\"" else { return text }
        rest.removeFirst()
      }
      if Self.isLineEnd(character) { line += 1 }
      text.append(character)
    }
    throw RosterError(line: start, message: Text("a quotation mark is not closed", "引号没有闭合"))
  }

  private static func isLineEnd(_ character: Character) -> Bool {
    character == "\n" || character == "\r\n" || character == "\r"
  }
}
