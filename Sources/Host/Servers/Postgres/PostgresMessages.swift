/// Messages of PostgreSQL's protocol.
package struct PostgresMessages: Sendable {
  package private(set) var bytes: [UInt8] = []

  package init() {}

  /// Encodes a big-endian integer of `count` bytes.
  private static func number(_ value: Int, _ count: Int) -> [UInt8] {
    (0..<count).reversed().map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
  }

  package mutating func add(_ kind: Unicode.Scalar, _ body: [UInt8]) {
    bytes.append(UInt8(truncatingIfNeeded: kind.value))
    bytes += Self.number(body.count + 4, 4) + body
  }

  /// Adds a client's StartupMessage. 196,608 is protocol version 3.0.
  package mutating func begin(user: String, database: String) {
    let body = Self.number(196_608, 4) + Array("user\0\(user)\0database\0\(database)\0\0".utf8)
    bytes += Self.number(body.count + 4, 4) + body
  }

  /// Decodes a RowDescription: the column names, and whether each column is numeric.
  package static func columns(_ body: ArraySlice<UInt8>) -> ([String], [Bool]) {
    var names: [String] = []
    var numbers: [Bool] = []
    var rest: ArraySlice<UInt8> = body.dropFirst(2)
    while let end = rest.firstIndex(of: 0), rest.distance(from: end, to: rest.endIndex) > 18 {
      names.append(String(decoding: rest[..<end], as: UTF8.self))
      numbers.append(rest[end + 10] == 23)
      rest = rest[(end + 19)...]
    }
    return (names, numbers)
  }

  /// Decodes a DataRow. NULL becomes an empty string.
  package static func row(_ body: ArraySlice<UInt8>) -> [String] {
    var cells: [String] = []
    var rest: ArraySlice<UInt8> = body.dropFirst(2)
    while rest.count >= 4 {
      let length = rest.prefix(4).reduce(0) { $0 << 8 | Int($1) }
      rest = rest.dropFirst(4)
      let count = length == 0xFFFF_FFFF ? 0 : min(length, rest.count)
      cells.append(String(decoding: rest.prefix(count), as: UTF8.self))
      rest = rest.dropFirst(count)
    }
    return cells
  }

  mutating func add(_ result: SQLDatabase.Result) {
    if !result.columns.isEmpty {
      var body = Self.number(result.columns.count, 2)
      for column in result.columns {
        // Clients right-align numbers by type: OID 23 is `int4`, and 25 is `text`.
        let type = column.isNumber ? 23 : 25
        body += column.name.bytes + [0] + Self.number(0, 6) + Self.number(type, 4)
        body += Self.number(-1, 2) + Self.number(-1, 4) + Self.number(0, 2)
      }
      add("T", body)
      for row in result.rows {
        var body = Self.number(row.count, 2)
        for value in row {
          body += value.map { Self.number($0.utf8.count, 4) + $0.bytes } ?? Self.number(-1, 4)
        }
        add("D", body)
      }
    }
    add("C", result.tag.bytes + [0])
  }

  mutating func fail(_ problem: SQLProblem, _ severity: String) {
    add("E", Array("S\(severity)\0C\(problem.code)\0M\(problem.text)\0\0".utf8))
  }

  /// Decodes one message; nil if it is incomplete. The first message of a connection has no type
  /// byte.
  package static func read(
    _ bytes: ArraySlice<UInt8>, isFirst: Bool = false
  ) -> (kind: UInt8, body: ArraySlice<UInt8>, rest: ArraySlice<UInt8>)? {
    let head = isFirst ? 0 : 1
    guard bytes.count >= head + 4, let kind = bytes.first else { return nil }
    let length = bytes.dropFirst(head).prefix(4).reduce(0) { $0 << 8 | Int($1) }
    guard length >= 4, bytes.count >= head + length else { return nil }
    let body = bytes.dropFirst(head + 4).prefix(length - 4)
    return (isFirst ? 0 : kind, body, bytes.dropFirst(head + length))
  }
}
