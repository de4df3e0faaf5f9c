/// Packets of MySQL's protocol: a three-byte length, a sequence number, and the payload.
package enum MySQLMessage {
  /// A client's login and the statements that it sends.
  package struct Query: Hashable, Sendable {
    package let user: String
    package let password: String
    package let database: String
    package let text: String

    package init(user: String, password: String, database: String, text: String) {
      self.user = user
      self.password = password
      self.database = database
      self.text = text
    }

    /// Returns nil unless the bytes hold both a login packet and a query packet.
    init?(_ bytes: [UInt8]) {
      guard let (hello, more) = MySQLMessage.packet(bytes[...]), hello.count > 32,
        let (query, _) = MySQLMessage.packet(more), query.first == 3
      else { return nil }
      let names = hello.dropFirst(32).split(separator: 0, omittingEmptySubsequences: false).map {
        String(decoding: $0, as: UTF8.self)
      }
      guard names.count > 2 else { return nil }
      user = names[0]
      password = names[1]
      database = names[2]
      text = String(decoding: query.dropFirst(), as: UTF8.self)
    }

    /// The handshake response with a plaintext password (`mysql_clear_password`), followed by the
    /// statements (COM_QUERY).
    package var bytes: [UInt8] {
      let head: [UInt8] = [0x8D, 0xA2, 0x0B, 0, 0, 0, 0, 1, 0x21] + Array(repeating: 0, count: 23)
      let names: [UInt8] = [user, password, database].flatMap { $0.bytes + [0] }
      return MySQLMessage.packet(1, head + names) + MySQLMessage.packet(0, [3] + text.bytes)
    }
  }

  /// A statement's result, as a client reads it.
  package enum Response: Sendable {
    case failure(number: Int, state: String, text: String)
    case done(rows: Int)
    case table(columns: [(name: String, isNumber: Bool)], rows: [[String?]])
  }

  // MARK: Writing

  /// Encodes a little-endian integer of `count` bytes.
  private static func number(_ value: Int, _ count: Int) -> [UInt8] {
    (0..<count).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
  }

  private static func packet(_ sequence: Int, _ body: [UInt8]) -> [UInt8] {
    number(body.count, 3) + [UInt8(truncatingIfNeeded: sequence)] + body
  }

  /// Encodes a length-prefixed string.
  private static func text(_ text: String) -> [UInt8] {
    let bytes = text.bytes
    return (bytes.count < 251 ? number(bytes.count, 1) : [0xFD] + number(bytes.count, 3)) + bytes
  }

  static func greeting(_ version: String) -> [UInt8] {
    packet(0, [10] + version.bytes + [0] + Array(repeating: 0, count: 44))
  }

  /// Encodes each result as an error packet (0xFF), an OK packet (0) or a result set. In a result
  /// set, 0xFE ends the columns and the rows, 0xFB is NULL, and the types 3 and 253 are integer and
  /// string.
  static func answer(_ results: [Result<SQLDatabase.Result, MySQLProblem>]) -> [UInt8] {
    results.flatMap { result -> [UInt8] in
      switch result {
      case .failure(let problem):
        return packet(
          1, [0xFF] + number(problem.number, 2) + Array("#\(problem.state)\(problem.text)".utf8))
      case .success(let result) where result.columns.isEmpty:
        // A tag ends in the number of rows: `INSERT 0 2`.
        let count = result.tag.split(separator: " ").last.flatMap { Int($0) } ?? 0
        return packet(1, [0] + number(count, 4))
      case .success(let result):
        var out = packet(1, number(result.columns.count, 1))
        for column in result.columns {
          out += packet(2, text(column.name) + [column.isNumber ? 3 : 253])
        }
        out += packet(3, [0xFE, 0, 0, 2, 0])
        for row in result.rows { out += packet(4, row.flatMap { $0.map(text) ?? [0xFB] }) }
        return out + packet(5, [0xFE, 0, 0, 2, 0])
      }
    }
  }

  // MARK: Reading

  private static func packet(
    _ bytes: ArraySlice<UInt8>
  ) -> (body: ArraySlice<UInt8>, rest: ArraySlice<UInt8>)? {
    guard bytes.count >= 4 else { return nil }
    let length = bytes.prefix(3).reversed().reduce(0) { $0 << 8 | Int($1) }
    let rest = bytes.dropFirst(4)
    return rest.count < length ? nil : (rest.prefix(length), rest.dropFirst(length))
  }

  private static func texts(_ body: ArraySlice<UInt8>) -> [String?] {
    var texts: [String?] = []
    var rest: ArraySlice<UInt8> = body
    while let first = rest.popFirst() {
      guard first != 0xFB else {
        texts.append(nil)
        continue
      }
      var length = Int(first)
      if first == 0xFD {
        length = rest.prefix(3).reversed().reduce(0) { $0 << 8 | Int($1) }
        rest = rest.dropFirst(3)
      }
      texts.append(String(decoding: rest.prefix(length), as: UTF8.self))
      rest = rest.dropFirst(length)
    }
    return texts
  }

  /// The server's response to each statement, up to the first that failed.
  package static func answers(in bytes: [UInt8]) -> [Response] {
    var answers: [Response] = []
    var rest: ArraySlice<UInt8> = bytes[...]
    while let (body, more) = packet(rest) {
      rest = more
      switch body.first {
      case 0xFF?:
        let code = body.dropFirst().prefix(2).reversed().reduce(0) { $0 << 8 | Int($1) }
        let text = String(decoding: body.dropFirst(4), as: UTF8.self)
        answers.append(
          .failure(number: code, state: String(text.prefix(5)), text: String(text.dropFirst(5))))
      case 0?:
        let count = body.dropFirst().prefix(4).reversed().reduce(0) { $0 << 8 | Int($1) }
        answers.append(.done(rows: count))
      default:
        var columns: [(name: String, isNumber: Bool)] = []
        var rows: [[String?]] = []
        var ends = 0
        while ends < 2, let (body, more) = packet(rest) {
          rest = more
          if body.first == 0xFE, body.count == 5 {
            ends += 1
          } else if ends == 0 {
            columns.append((texts(body.dropLast()).first.flatMap { $0 } ?? "", body.last == 3))
          } else {
            rows.append(texts(body))
          }
        }
        answers.append(.table(columns: columns, rows: rows))
      }
    }
    return answers
  }
}
