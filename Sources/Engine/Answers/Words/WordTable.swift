import Messages

/// The lines of a file in the Data folder, by their `[section]`.
struct WordTable {
  private let sections: [String: [String]]

  init(_ file: String) {
    var name: String?
    sections = RowFile(file, text: EmbeddedFiles.text).read(into: [:]) { sections, row in
      if let heading = row.heading { return name = heading.text }
      guard let name else { throw row.problem("no heading") }
      sections[name, default: []].append(row.text)
    }
  }

  subscript(section: String) -> [String] { sections[section] ?? [] }

  func words(_ section: String, between separator: Character = " ") -> [String] {
    self[section].flatMap { $0.split(separator: separator).map(String.init) }
  }
}
