/// The rows of a data file that is built into the program: its lines, without blank ones and `#` comments.
package struct RowFile: Sequence, IteratorProtocol {
  private let name: String
  private var rest: Substring.UTF8View
  private var line: Int = 0

  package init(_ name: String, text: (String) -> String?) {
    guard let text = text(name) else { preconditionFailure("Data/\(name) is missing") }
    self.name = name
    rest = text[...].utf8
  }

  package mutating func next() -> Row? {
    while let first = rest.first {
      let end: String.Index = rest.firstIndex(of: UInt8(ascii: "\n")) ?? rest.endIndex
      let bytes: Substring.UTF8View = rest[..<end]
      rest = rest[end...].dropFirst()
      line += 1
      if !bytes.isEmpty, first != UInt8(ascii: "#") {
        return Row(file: name, line: line, bytes: bytes)
      }
    }
    return nil
  }

  package struct Problem: Error, CustomStringConvertible {
    package let description: String
  }

  /// A line, or one of its cells.
  package struct Row: Sendable {
    fileprivate let file: String
    fileprivate let line: Int
    fileprivate let bytes: Substring.UTF8View

    /// True if it continues or belongs to the row before it.
    package var isIndented: Bool { bytes.first == UInt8(ascii: " ") }

    /// The text without the spaces around it.
    package var text: String {
      var rest: Substring.UTF8View = bytes.drop { $0 == UInt8(ascii: " ") }
      while rest.last == UInt8(ascii: " ") { rest = rest.dropLast() }
      return String(decoding: rest, as: UTF8.self)
    }

    /// The text between the brackets of a `[heading]`; nil for any other row.
    package var heading: Row? {
      guard bytes.first == UInt8(ascii: "["), bytes.last == UInt8(ascii: "]") else { return nil }
      return part(bytes.dropFirst().dropLast())
    }

    package var words: [String] { bytes.split(separator: UInt8(ascii: " ")).map { part($0).text } }

    /// Splits the row at a separator, and throws unless the number of cells is within `count`.
    ///
    /// - Parameter joinsRest: true to leave further separators in the last cell that `count` allows.
    package func cells(
      _ separator: String = " ", count: ClosedRange<Int> = 1...Int.max, joinsRest: Bool = false
    ) throws(Problem) -> [Row] {
      let splits: Int = joinsRest ? count.upperBound - 1 : .max
      let marks = [UInt8](separator.utf8)
      let parts: [Substring.UTF8View] =
        marks.count == 1
        ? bytes.split(separator: marks[0], maxSplits: splits)
        : bytes.split(separator: marks, maxSplits: splits)
      guard count.contains(parts.count) else {
        throw problem("too \(parts.count < count.lowerBound ? "few" : "many") cells")
      }
      return parts.map(part)
    }

    /// Converts the text to a number or a known name, such as `value("role", Role.init)`.
    package func value<Result>(_ kind: String, _ convert: (String) -> Result?) throws(Problem)
      -> Result
    {
      guard let result = convert(text) else { throw problem("invalid " + kind) }
      return result
    }

    package func name(_ kind: String, among names: [String]) throws(Problem) -> String {
      try value(kind) { names.contains($0) ? $0 : nil }
    }

    package func problem(_ message: String) -> Problem {
      Problem(description: "Data/\(file):\(line): \(message): \(text)")
    }

    private func part(_ bytes: Substring.UTF8View) -> Row {
      Row(file: file, line: line, bytes: bytes)
    }
  }
}

extension Sequence<RowFile.Row> {
  /// Reduces the rows. An invalid row is a bug in kubestep, so it stops the first test that reads it.
  package func read<Result>(into start: Result, _ add: (inout Result, RowFile.Row) throws -> Void)
    -> Result
  {
    do { return try reduce(into: start, add) } catch { fatalError("\(error)") }
  }
}
