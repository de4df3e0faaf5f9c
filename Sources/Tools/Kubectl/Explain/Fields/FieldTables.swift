import Resources

/// Texts, enumerations and type names of built-in kinds' fields, by `GoType.field`; each table is read on first use.
///
/// A heading `# Type Type` names the Go types that share the rows below it. A row is a field's name and its
/// columns, parted by ` | `; the columns of a text are English and Chinese.
enum FieldTables {
  typealias Row = (key: String, columns: [Substring])

  static let topics: [String] = [
    access, admission, autoscaling, common, definitions, flowControl, network, nodes, pods,
    security, storage, vendorVolumes, volumes,
  ]

  static func text(of key: String) -> Text {
    guard let columns = textRows[key], columns.count == 2 else { return .none }
    return Text(String(columns[0]), String(columns[1]))
  }

  static func values(of key: String) -> [String] {
    valueRows[key]?.first?.split(separator: " ").map(String.init) ?? []
  }

  static func typeName(of key: String) -> String? { typeRows[key]?.first.map(String.init) }

  /// Each row of a table, once for each type of its heading.
  static func rows(of table: String) -> [Row] {
    var types: [Substring] = []
    var rows: [Row] = []
    for line in table.utf8.split(separator: UInt8(ascii: "\n")) {
      if line.first == UInt8(ascii: "#") {
        types = Substring(line).dropFirst().split(separator: " ")
        continue
      }
      let cells = line.split(separator: UInt8(ascii: "|")).map { trimmed(Substring($0)) }
      guard let field = cells.first else { continue }
      for type in types { rows.append(("\(type).\(field)", Array(cells.dropFirst()))) }
    }
    return rows
  }

  private static let textRows = index(topics)
  private static let valueRows = index([enumerations])
  private static let typeRows = index([typeNames])

  private static func index(_ tables: [String]) -> [String: [Substring]] {
    var found: [String: [Substring]] = [:]
    for row in tables.flatMap(rows(of:)) { found[row.key] = row.columns }
    return found
  }

  private static func trimmed(_ cell: Substring) -> Substring {
    cell.drop { $0 == " " }.dropLast(cell.last == " " ? 1 : 0)
  }
}
