/// A file of `Data`, with the limitation tables of one topic of the manual.
///
///     $omit: Run the command without it.
///       请去掉该选项再运行。
///
///     [Helm flags]
///     subject: helm NAME
///       helm NAME
///
///     names: --verify | --sign
///     real: It signs a chart or verifies its signature.
///       该选项为 chart 签名或验证签名。
///     instead: $omit
///
/// An indented line continues a field, with the Chinese text or with more names. A text is either
/// written out or named by a `$` field before the first heading. `instead` ends a row, and a row
/// without `real` covers any flag or word. `<name>` is a value that the code supplies.
package enum LimitationFile: String, Sendable {
  case api, build, clusters, compose, docker, helm, images, ingress, kubectl, networking, nodes,
    shell
  case controlPlane = "control-plane"
  case networkTools = "network-tools"

  fileprivate typealias Field = (key: String, lines: [String])

  /// The fields under a heading. The empty title gives those before the first heading.
  fileprivate func fields(under title: String) -> [Field] {
    var rows = RowFile(rawValue + ".txt", text: EmbeddedFiles.text)
    while !title.isEmpty {
      guard let row = rows.next() else { fatalError("\(rawValue).txt has no table \(title)") }
      if row.heading?.text == title { break }
    }
    return rows.prefix { $0.heading == nil }.read(into: [Field]()) { fields, row in
      if row.isIndented, !fields.isEmpty {
        fields[fields.count - 1].lines += try Self.lines(of: row, in: fields[fields.count - 1].key)
        return
      }
      let cells: [RowFile.Row] = try row.cells(":", count: 2...2, joinsRest: true)
      let key: String =
        title.isEmpty
        ? cells[0].text
        : try cells[0].name("field", among: ["subject", "names", "real", "instead"])
      fields.append((key, try Self.lines(of: cells[1], in: key)))
    }
  }

  private static func lines(of cell: RowFile.Row, in key: String) throws -> [String] {
    switch key {
    case "names": try cell.cells("|").map(\.text)
    case "subject":
      [
        try cell.value("subject without NAME") {
          $0.hasSuffix("NAME") ? String($0.dropLast(4)) : nil
        }
      ]
    default: [cell.text]
    }
  }
}

extension Text {
  /// Loads a named text, such as `$omit`, from a file.
  package init(_ name: String, in file: LimitationFile) {
    guard let field = file.fields(under: "").first(where: { $0.key == name }) else {
      preconditionFailure("\(file.rawValue).txt has no text \(name)")
    }
    self.init(field.lines[0], field.lines[1])
  }
}

extension LimitationTable {
  /// Reads a table from a file.
  /// - Parameter computed: rows that follow those of the file.
  package init(
    _ title: String, in file: LimitationFile, values: KeyValuePairs<String, String> = [:],
    adding computed: [Row] = [],
    describe: @escaping @Sendable (_ shown: String) -> Text? = { _ in nil }
  ) {
    func filled(_ text: String) -> String {
      values.reduce(text) { $0.replacing("<\($1.key)>", with: $1.value) }
    }
    func text(_ lines: [String]) -> Text {
      lines.count == 1 ? Text(lines[0], in: file) : Text(filled(lines[0]), filled(lines[1]))
    }
    var prefix: Text = .none
    var real: Text = Limitation.undescribed
    var names: [String] = []
    var rows: [Row] = []
    for (key, lines) in file.fields(under: title) {
      switch key {
      case "subject": prefix = text(lines)
      case "names": names = lines.map(filled)
      case "real": real = text(lines)
      default:
        rows.append(Row(names, real: real, instead: text(lines)))
        real = Limitation.undescribed
      }
    }
    self.init(title, prefix: prefix, rows + computed, describe: describe)
  }
}
