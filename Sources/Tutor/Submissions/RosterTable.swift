import Resources

/// Finds the encoding, delimiter and header of a roster file and reads the rows below the header.
struct RosterTable {
  private struct Header {
    let row: CSVReader.Row
    let columns: RosterColumns
    var reader: CSVReader
  }

  private static let headerSearchLength: Int = 50
  private static let xlsSignature: [UInt8] = [0xD0, 0xCF, 0x11, 0xE0]

  let columns: RosterColumns
  private(set) var rows: [CSVReader.Row] = []

  init(bytes: [UInt8]) throws(RosterError) {
    var header = try Self.findHeader(in: Self.decode(bytes))
    columns = header.columns
    while let row = try header.reader.next() {
      if row.cells != header.row.cells, !isCanvasPlaceholder(row) { rows.append(row) }
    }
  }

  private func isCanvasPlaceholder(_ row: CSVReader.Row) -> Bool {
    let label = row[0].folded
    if label == "points possible" { return true }
    guard columns.canvasID != nil else { return false }
    return label == "student, test"
      || label.isEmpty
        && columns.identifiers.allSatisfy { row[$0].isEmpty }
  }

  private static func decode(_ bytes: [UInt8]) throws(RosterError) -> String {
    if FileKind(prefix: Array(bytes.prefix(4))) == .zip || bytes.starts(with: xlsSignature) {
      let message = Text(
        "the roster is a workbook (.xlsx, .xls or .ods) or a zip; save it as CSV",
        "名单是工作簿（.xlsx、.xls、.ods）或 zip 文件，请另存为 CSV")
      throw RosterError(line: nil, message: message)
    }
    guard let text = TextDecoding.decode(bytes), !text.utf8.contains(0) else {
      let message = Text(
        "the roster is not UTF-8, UTF-16 or GBK text; save it as CSV UTF-8",
        "名单不是 UTF-8、UTF-16 或 GBK 编码的文本，请另存为 CSV UTF-8")
      throw RosterError(line: nil, message: message)
    }
    return text
  }

  private static func delimiters(of text: String) -> [Character] {
    let start = text.drop { $0 == "\"" }
    if start.prefix(4).lowercased() == "sep=", let declared = start.dropFirst(4).first {
      return [declared]
    }
    return [",", ";", "\t", "，", "|"]
  }

  /// Picks the row and delimiter that give the most known columns, which passes over title rows.
  private static func findHeader(in text: String) throws(RosterError) -> Header {
    var best: Header?
    var widest: CSVReader.Row?
    for delimiter in delimiters(of: text) {
      var reader = CSVReader(text: text, delimiter: delimiter)
      for _ in 0..<headerSearchLength {
        guard let row = try? reader.next() else { break }
        if width(row) > width(widest) { widest = row }
        guard let columns = RosterColumns(header: row.cells) else { continue }
        if let best, (columns.count, row.cells.count) <= (best.columns.count, best.row.cells.count)
        {
          continue
        }
        best = Header(row: row, columns: columns, reader: reader)
      }
    }
    if let best { return best }
    let message = Text(
      "no ID column; add a header such as \"id\", \"student id\" or \"username\"",
      "找不到学号列，请将该列的表头设为“学号”或“id”")
    throw RosterError(line: widest?.line, message: message)
  }

  private static func width(_ row: CSVReader.Row?) -> Int {
    row?.cells.count { !$0.isEmpty } ?? 0
  }
}
