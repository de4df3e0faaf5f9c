import Tree

// The evaluation of `SELECT`.
extension SQLDatabase {
  func select(_ reader: inout SQLReader, _ facts: Facts) throws(SQLProblem) -> Result {
    var items: [[SQLToken]] = [[]]
    var depth = 0
    while let next = reader.rest.first, next != .name("from") || depth > 0 {
      if next == .sign(";") { break }
      _ = reader.consume(next.text) || (try? reader.value()) != nil
      if next == .sign("(") { depth += 1 }
      if next == .sign(")") { depth -= 1 }
      if next == .sign(","), depth == 0 {
        items.append([])
      } else {
        items[items.count - 1].append(next)
      }
    }
    guard reader.consume("from") else { return try constants(items, facts) }
    let name = try reader.table()
    let source = name.hasPrefix("pg_") && !facts.isMySQL ? systemCatalogs(facts) : self
    let table = source.tables[try source.tableIndex(of: name)]
    let condition = try condition(&reader, table)
    var rows = table.rows.filter(condition)
    if reader.consume("order", "by") {
      let target = try column(try reader.name(), of: table)
      let isDescending = reader.consume("desc")
      if !isDescending { _ = reader.consume("asc") }
      rows = rows.sorted { lhs, rhs in
        let left = lhs[target] ?? ""
        let right = rhs[target] ?? ""
        return left != right && Self.holds(left, isDescending ? ">" : "<", right)
      }
    }
    if reader.consume("limit"), let count = try reader.value().flatMap({ Int($0) }) {
      rows = Array(rows.prefix(max(0, count)))
    }
    if items == [[.name("count"), .sign("("), .sign("*"), .sign(")")]] {
      return Result(
        columns: [Column(name: "count", type: "bigint")], rows: [["\(rows.count)"]], tag: "SELECT 1"
      )
    }
    var targets: [Int] = []
    for item in items {
      if item == [.sign("*")] {
        targets += table.columns.indices
      } else if item.count == 1, case .name(let name) = item[0] {
        targets.append(try column(name, of: table))
      } else {
        throw SQLProblem(Self.unsupportedMessage, code: "0A000")
      }
    }
    return Result(
      columns: targets.map { table.columns[$0] },
      rows: rows.map { row in targets.map { row[$0] } }, tag: "SELECT \(rows.count)")
  }

  /// Evaluates a `SELECT` without a table, such as `SELECT 1, version()`.
  private func constants(_ items: [[SQLToken]], _ facts: Facts) throws(SQLProblem) -> Result {
    var columns: [Column] = []
    var row: [String?] = []
    for item in items {
      var words = item
      var label: String?
      if words.count > 2, words[words.count - 2] == .name("as") {
        label = words.last?.text
        words.removeLast(2)
      }
      let constant: (name: String, type: String, value: String)
      switch words.map(\.text).joined() {
      case "version()": constant = ("version", "text", facts.version)
      case "now()", "current_timestamp": constant = ("now", "timestamptz", facts.now)
      case "current_user", "user": constant = ("current_user", "name", facts.user)
      case "current_database()": constant = ("current_database", "name", facts.database)
      case let text where facts.others[text] != nil:
        let value = facts.others[text] ?? ""
        constant = (text, Int(value) == nil ? "text" : "integer", value)
      default:
        if words.count == 1, case .number(let text) = words[0] {
          constant = ("?column?", "integer", text)
        } else if words.count == 1, case .text(let text) = words[0] {
          constant = ("?column?", "text", text)
        } else if words.count == 3, let left = Int(words[0].text), let right = Int(words[2].text),
          let value = Self.calculate(left, words[1].text, right)
        {
          constant = ("?column?", "integer", "\(value)")
        } else {
          throw SQLProblem(Self.unsupportedMessage, code: "0A000")
        }
      }
      columns.append(Column(name: label ?? constant.name, type: constant.type))
      row.append(constant.value)
    }
    return Result(columns: columns, rows: [row], tag: "SELECT 1")
  }

  private static func calculate(_ left: Int, _ sign: String, _ right: Int) -> Int? {
    switch sign {
    case "+": left &+ right
    case "-": left &- right
    case "*": left &* right
    case "/": right == 0 ? nil : left.dividedReportingOverflow(by: right).partialValue
    default: nil
    }
  }
}
