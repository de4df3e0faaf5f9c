/// The lines of a file in the Data folder, by their `[section]`.
struct WordTable {
  private var sections: [String: [String]] = [:]

  init(_ file: String) {
    var name: String = ""
    for line in (EmbeddedFiles.text(file) ?? "").split(separator: "\n") where line.first != "#" {
      if line.first == "[" {
        name = String(line.dropFirst().dropLast())
      } else {
        sections[name, default: []].append(String(line))
      }
    }
  }

  subscript(section: String) -> [String] { sections[section] ?? [] }

  func words(_ section: String, between separator: Character = " ") -> [String] {
    self[section].flatMap { $0.split(separator: separator).map(String.init) }
  }
}
