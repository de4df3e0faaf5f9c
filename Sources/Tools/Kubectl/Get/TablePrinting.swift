import Cluster
import Flags
import Resources
import Simulation
import Tree

/// Formats the tables that the server returns for `get`.
struct TablePrinting {
  var isWide: Bool
  var showsNamespace: Bool
  var showsKind: Bool
  var showsLabels: Bool
  var labelColumns: [String]
  var showsHeaders: Bool
  var showsEvent: Bool
  private let sortedBy: String?
  private let ignoresNotFound: Bool

  init(_ flags: ParsedFlags, _ format: OutputFormat, _ listing: Listing) {
    isWide = if case .standard(let wide) = format { wide } else { false }
    showsNamespace = flags.bool("all-namespaces")
    showsKind = flags.bool("show-kind") || listing.hasSeveralKindsFound
    showsLabels = flags.bool("show-labels")
    labelColumns = flags.list("label-columns")
    showsHeaders = !flags.bool("no-headers")
    showsEvent = flags.bool("output-watch-events")
    ignoresNotFound = flags.bool("ignore-not-found")
    sortedBy = flags.string("sort-by").isEmpty ? nil : flags.string("sort-by")
  }

  /// Prints the listing. Consecutive parts of the same kind share a table, and a blank line
  /// separates tables.
  func print(_ listing: Listing, _ kubectl: inout KubectlSession) throws(Halt) {
    var groups:
      [(resource: Resource, columns: [(name: String, priority: Int)], rows: [ObjectTable.Row])] = []
    var lastKind: Int?
    let tables = listing.parts.compactMap(\.table)
    if let sortedBy, tables.count > 1 { try Sorting(sortedBy).refuse() }
    for part in listing.parts {
      guard let table = part.table else { continue }
      let rows = rows(of: table)
      if lastKind == part.kind {
        groups[groups.count - 1].rows += rows
      } else {
        groups.append((part.resource, table.columns, rows))
      }
      lastKind = part.kind
    }
    var hasWritten = false
    for group in groups where !group.rows.isEmpty {
      if hasWritten, showsHeaders { kubectl.print("") }
      var lines = showsHeaders ? [headers(group.columns, group.resource)] : []
      lines += group.rows.map { line($0, group.columns, group.resource) }
      kubectl.write(TableWriter.text(lines))
      hasWritten = true
    }
    if !hasWritten, !ignoresNotFound, listing.isComplete {
      let isNamespaced = !showsNamespace && listing.parts.allSatisfy { $0.resource.isNamespaced }
      if isNamespaced, let part = listing.parts.first { kubectl.explainEmptyList(of: part.kind) }
      kubectl.warn(
        isNamespaced
          ? "No resources found in \(kubectl.namespace) namespace." : "No resources found")
    }
  }

  /// Returns the rows in `--sort-by` order.
  ///
  /// If sorting a single table fails, kubectl drops both the error and the table. It never sorts a
  /// single row.
  private func rows(of table: ObjectTable) -> [ObjectTable.Row] {
    guard let sortedBy, table.rows.count > 1 else { return table.rows }
    do throws(Halt) { return try Sorting(sortedBy).sorted(table.rows) } catch { return [] }
  }

  func headers(_ columns: [(name: String, priority: Int)], _ resource: Resource) -> [String] {
    var cells = columns.filter { isWide || $0.priority == 0 }.map { $0.name.uppercased() }
    if showsNamespace, resource.isNamespaced { cells.insert("NAMESPACE", at: 0) }
    if showsEvent { cells.insert("EVENT", at: 0) }
    cells += labelColumns.map { label in
      (label.split(separator: "/").last.map(String.init) ?? label).uppercased()
    }
    return showsLabels ? cells + ["LABELS"] : cells
  }

  func line(
    _ row: ObjectTable.Row, _ columns: [(name: String, priority: Int)], _ resource: Resource,
    event: String = ""
  ) -> [String] {
    var cells: [String] = []
    for (index, column) in columns.enumerated() where isWide || column.priority == 0 {
      cells.append(row.cells.indices.contains(index) ? Self.oneLine(row.cells[index]) : "")
    }
    if showsKind, !cells.isEmpty { cells[0] = "\(resource.qualifiedKind)/\(cells[0])" }
    if showsNamespace, resource.isNamespaced { cells.insert(row.record.namespace, at: 0) }
    if showsEvent { cells.insert(event, at: 0) }
    let labels = row.record.metadata.labels
    cells += labelColumns.map { labels[$0] ?? "" }
    return showsLabels ? cells + [LabelText.text(labels)] : cells
  }

  /// Truncates a cell at its first newline.
  private static func oneLine(_ text: String) -> String {
    guard let end = text.firstIndex(where: { $0.isNewline }) else { return text }
    return text[..<end] + "..."
  }
}

/// Formats labels for a table cell, as `a=b,c=d`.
enum LabelText {
  static func text(_ labels: StringMap) -> String {
    let pairs = labels.map { "\($0.key)=\($0.value)" }
    return pairs.isEmpty ? "<none>" : pairs.joined(separator: ",")
  }
}
