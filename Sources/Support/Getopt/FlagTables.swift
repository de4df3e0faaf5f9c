import Messages

/// The tables in one file of `Data`, which is parsed on first use.
///
///     # A comment
///     [grep, egrep]
///     -c,--count -m,--max-count=int ~--color
///     -f,--file= | reads the patterns from a file | 从文件读取模式
///
/// A heading names the commands that the next lines are added to. Each word is one flag: its names,
/// after `~` if the command runs without it, and before `=` and a type if it takes a value. A name
/// in double quotes is taken as it is. A description continues "It …" and "它用于…".
///
/// A name with `*` describes every name that it matches. `[docker *]` describes the flags of all
/// commands that begin with `docker`, and `[*]` those of every command in the file.
package struct FlagTables: Sendable {
  package static let clients = FlagTables(file: "clients")
  package static let controlPlane = FlagTables(file: "control-plane")
  package static let docker = FlagTables(file: "docker")
  package static let linux = FlagTables(file: "linux")
  package static let network = FlagTables(file: "network")
  package static let networkKeywords = FlagTables(file: "network-keywords")
  package static let servers = FlagTables(file: "servers")
  package static let settings = FlagTables(file: "settings")
  package static let shell = FlagTables(file: "shell")

  /// The tables in the order of the file.
  package private(set) var all: [FlagTable] = []
  private var indices: [String: Int] = [:]

  private init() {}
  private init(file: String) { self.init(RowFile(file + ".txt", text: EmbeddedFiles.text)) }
  package init(_ text: String) { self.init(RowFile("flags") { _ in text }) }

  private init(_ rows: RowFile) {
    var current: [Int] = []
    self = rows.read(into: FlagTables()) { tables, row in
      if let heading = row.heading {
        return current = try heading.cells(",").map { tables.index(of: $0.text) }
      }
      guard !current.isEmpty else { throw row.problem("no heading") }
      let flags: [FlagTable.Flag] = Self.flags(in: ArraySlice(row.text.utf8))
      for index in current { tables.all[index].flags += flags }
    }
  }

  /// The table of a command, which is empty if the file has none.
  package subscript(command: String) -> FlagTable {
    indices[command].map { all[$0] } ?? FlagTable(command: command)
  }

  /// The subcommands of a program that have a table.
  package func commands(of program: String) -> [String] {
    all.map(\.command).filter { $0.hasPrefix(program + " ") && !$0.hasSuffix("*") }
      .map { String($0.dropFirst(program.count + 1)) }
  }

  /// Describes the subject of a note: a command, a name and any further words, as in `date -d now`.
  package func description(of subject: String) -> Text? {
    let words: [Substring] = subject.split(separator: " ")
    for count in words.indices {
      let table: FlagTable = self[words[..<count].joined(separator: " ")]
      let name = String(words[count].prefix { $0 != "=" })
      let names: [String] = [words[count...].joined(separator: " "), name]
      let full: [String] = name.hasPrefix("--") ? table.completions(of: name) : []
      let aliases: [String] = table[full.count == 1 ? full[0] : name]?.names ?? []
      for table in (count > 0 ? [table, self[words[0] + " *"]] : []) + [self["*"]] {
        // An exact name takes precedence over a pattern.
        let listed: [Text] = (names + aliases).compactMap { table[$0]?.description }
        if let found = listed.first ?? table.description(of: names[0]) { return found }
      }
    }
    return nil
  }

  private mutating func index(of command: String) -> Int {
    if let index = indices[command] { return index }
    indices[command] = all.count
    all.append(FlagTable(command: command))
    return all.count - 1
  }

  private static func flags(in line: ArraySlice<UInt8>) -> [FlagTable.Flag] {
    var words: ArraySlice<UInt8> = line
    var description: Text?
    if case let cells = line.split(on: "|"), cells.count > 2 {
      let english = cells[cells.count - 2]
      let chinese = cells[cells.count - 1].text
      let space: String = chinese.utf8.first.map { $0 < 128 } == true ? " " : ""
      description = Text("It \(english.text).", "它用于\(space)\(chinese)。")
      words = line[..<(english.startIndex - 1)]
    }
    let parts = words.split(separator: UInt8(ascii: "\""), omittingEmptySubsequences: false)
    return parts.enumerated().flatMap { index, part -> [FlagTable.Flag] in
      index.isMultiple(of: 2)
        ? part.split(on: " ").map { flag($0, description) }
        : [.init(names: [part.text], value: nil, isIgnored: false, description: description)]
    }
  }

  private static func flag(_ word: ArraySlice<UInt8>, _ description: Text?) -> FlagTable.Flag {
    let isIgnored: Bool = word.first == UInt8(ascii: "~")
    let names: ArraySlice<UInt8> = word.dropFirst(isIgnored ? 1 : 0).prefix {
      $0 != UInt8(ascii: "=")
    }
    return FlagTable.Flag(
      names: names.split(on: ",").map(\.text),
      value: names.endIndex < word.endIndex ? word[(names.endIndex + 1)...].text : nil,
      isIgnored: isIgnored, description: description)
  }
}

extension RandomAccessCollection<UInt8> {
  fileprivate func split(on separator: Unicode.Scalar) -> [SubSequence] {
    split(separator: UInt8(ascii: separator))
  }
}

extension ArraySlice<UInt8> {
  /// The text without the space at either end.
  fileprivate var text: String {
    let space = UInt8(ascii: " ")
    return String(
      decoding: dropFirst(first == space ? 1 : 0).dropLast(last == space ? 1 : 0), as: UTF8.self)
  }
}
