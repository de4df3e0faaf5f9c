import Messages
import Platform

/// Finds the encoding, delimiter and header of a roster file and reads the rows below the header.
struct RosterTable: Sendable {
  private struct Header {
    let row: CSVReader.Row
    let columns: RosterColumns
    var reader: CSVReader
  }

  private static let headerSearchLength: Int = 50
  private static let totalLabels: [String] = ["total", "totals", "grandtotal", "合计", "总计"]
  private static let xlsSignature: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

  let encoding: TextEncoding
  /// The whole file as UTF-8. Rows are ranges in it.
  let text: [UInt8]
  let delimiter: [UInt8]
  let header: CSVReader.Row
  private(set) var columns: RosterColumns
  private(set) var rows: [CSVReader.Row] = []
  /// Canvas's row with the maximum of each assignment.
  private(set) var pointsPossible: CSVReader.Row?
  /// The line of a spreadsheet's closing row of totals, which is not in `rows`.
  private(set) var totalLine: Int?

  init(bytes: [UInt8], encoding declared: TextEncoding?) throws(RosterError) {
    if FileKind(prefix: Array(bytes.prefix(4))) == .zip || bytes.starts(with: Self.xlsSignature) {
      let message = Text(
        "the roster is a workbook (.xlsx, .xls or .ods) or a zip; save it as CSV",
        "名单是工作簿（.xlsx、.xls、.ods）或 zip 文件，请另存为 CSV")
      throw RosterError(line: nil, message: message)
    }
    let encoding = TextEncoding(of: bytes, declared: declared)
    let text: [UInt8]
    do { text = Array(try encoding.decode(bytes).utf8) } catch {
      throw RosterError(line: error.line, message: error.message)
    }
    var found = try Self.findHeader(in: text)
    self.encoding = encoding
    self.text = text
    delimiter = found.reader.delimiter
    header = found.row
    columns = found.columns
    let titles = header.cells
    while let row = try found.reader.next() {
      let label = row[0].prefix(100).folded
      if label == "points possible" {
        pointsPossible = row
      } else if row[0] != titles[0] || row.cells != titles, !isCanvasPlaceholder(row, label) {
        rows.append(row)
      }
    }
    if let last = rows.last, Self.totalLabels.contains(last[0].prefix(100).alphanumericKey) {
      totalLine = rows.removeLast().line
    }
    columns.addMoodleColumns(in: rows)
  }

  /// Whether a row is Canvas's test student, or its row that says how grades are posted.
  private func isCanvasPlaceholder(_ row: CSVReader.Row, _ label: String) -> Bool {
    guard columns.canvasID != nil else { return false }
    return label == "student, test" || label == "student" && row[1] == "Test"
      || label.isEmpty && columns.identifiers.allSatisfy { row[$0].isEmpty }
  }

  private static func delimiters(of text: [UInt8]) -> [Character] {
    let start = String(decoding: text.prefix(16), as: UTF8.self).drop { $0 == "\"" }
    if start.prefix(4).lowercased() == "sep=", let declared = start.dropFirst(4).first {
      return [declared]
    }
    // Each candidate can cost a pass over the file, so try only those that occur near its start.
    let head = text.prefix(64 << 10)
    let others: [Character] = [";", "\t", "，", "|"]
    return [","] + others.filter { $0.utf8.allSatisfy(head.contains) }
  }

  /// Picks the row and delimiter that give the most known columns, which skips any title rows.
  private static func findHeader(in text: [UInt8]) throws(RosterError) -> Header {
    var best: Header?
    var widest: (line: Int?, width: Int) = (nil, 0)
    var failure: RosterError?
    for delimiter in delimiters(of: text) {
      var reader = CSVReader(text: text, delimiter: delimiter)
      for _ in 0..<headerSearchLength {
        let next: CSVReader.Row?
        do { next = try reader.next() } catch {
          failure = failure ?? error
          break
        }
        guard let row = next else { break }
        let cells = row.cells
        let width = cells.count { !$0.isEmpty }
        if width > widest.width { widest = (row.line, width) }
        var ahead = reader
        guard let columns = RosterColumns(header: cells, firstRow: try? ahead.next()) else {
          continue
        }
        if let best, (columns.count, cells.count) <= (best.columns.count, best.row.ranges.count) {
          continue
        }
        best = Header(row: row, columns: columns, reader: reader)
      }
    }
    if let best { return best }
    let message = Text(
      "no ID column; add a header such as \"id\", \"student id\" or \"username\"",
      "找不到学号列，请将该列的表头设为“学号”或“id”")
    throw failure ?? RosterError(line: widest.line, message: message)
  }
}
