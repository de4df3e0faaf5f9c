import Cluster
import Flags
import Tree

/// The format that `-o` selects.
enum HelmOutput: String {
  case table, json, yaml

  init(_ flags: ParsedFlags) throws(Halt) {
    let name: String = flags.isSet("output") ? flags.string("output") : "table"
    guard let format = HelmOutput(rawValue: name) else {
      throw .helm(
        "invalid argument \(goQuoted(name)) for \"-o, --output\" flag: invalid format type")
    }
    self = format
  }

  /// Encodes a value without a final newline. Returns nil for the table format.
  /// - Parameter order: The JSON key order of Go's structs, indexed by the parent key. The top
  ///   level has the empty key.
  func encoded(_ value: Value, order: [String: [String]] = [:]) -> String? {
    switch self {
    case .table: nil
    case .json: Self.json(value, order: order)
    case .yaml: String(value.yaml().dropLast())
    }
  }

  static func json(_ value: Value, order: [String: [String]], under key: String = "") -> String {
    guard let leadingKeys = order[key] else { return value.json() }
    if let items = value.array {
      return "[" + items.map { json($0, order: order, under: key) }.joined(separator: ",") + "]"
    }
    guard let fields = value.object else { return value.json() }
    let members: [String] = (leadingKeys + fields.names.filter { !leadingKeys.contains($0) })
      .compactMap {
        name in
        fields[name].map { Value.string(name).json() + ":" + json($0, order: order, under: name) }
      }
    return "{" + members.joined(separator: ",") + "}"
  }

  /// Formats padded cells separated by tabs, without a final newline. Cells wider than `maxWidth`
  /// end in `...`.
  static func table(_ rows: [[String]], maxWidth: Int = .max) -> String {
    let widths: [Int] = (rows.first ?? []).indices.map { column in
      min(maxWidth, rows.flatMap { $0[column].split(separator: "\n") }.map(\.count).max() ?? 0)
    }
    return rows.flatMap { (row: [String]) -> [String] in
      let cells: [[Substring]] = zip(row, widths).map { cell, width in
        let shown: String =
          cell.count > width
          ? cell.prefix(max(0, width - 3)) + "..." : cell.rightPadded(to: width)
        return shown.split(separator: "\n", omittingEmptySubsequences: false)
      }
      return (0..<(cells.map(\.count).max() ?? 0)).map { line in
        zip(cells, widths).map { line < $0.count ? String($0[line]) : "".rightPadded(to: $1) }
          .joined(separator: "\t")
      }
    }.joined(separator: "\n")
  }
}
