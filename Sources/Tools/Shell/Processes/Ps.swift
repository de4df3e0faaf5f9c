import Cluster
import Getopt
import Simulation
import Tree

/// `ps` (procps 4). BusyBox's version always lists every process, and has a fixed format unless
/// `-o` is given.
struct Ps: Command {
  let name = "ps"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.checked(Self.options(arguments), of: name)
    let users = try AccountNames.users(&system)
    let isBusybox = system.imageBase.isBusybox
    var table = system.processTable().sorted { $0.number < $1.number }
    if isBusybox, !options.has("o") {
      system.print("PID   USER     TIME  COMMAND")
      for entry in table {
        let user = users.text(entry.user).rightPadded(to: 8)
        system.print("\(String(entry.number).leftPadded(to: 5)) \(user)  0:00 \(entry.command)")
      }
      return 0
    }
    let memory = max(1, system.memory().total)
    let now = system.now()
    func column(_ word: String) throws(Halt) -> PsColumn {
      let name = String(word.prefix { $0 != "=" })
      guard var column = PsColumn(name, users: users, memory: memory, now: now) else {
        throw .exit(1, "error: unknown user-defined format specifier \"\(name)\"")
      }
      if word != name { column.title = String(word.dropFirst(name.count + 1)) }
      return column
    }
    if !isBusybox { table = Self.selected(of: table, options, users, currentPID: system.pid) }
    for key in options.list("k").reversed() {
      let column = try column(String(key.drop { "+-".contains($0) }))
      table.sort { key.hasPrefix("-") ? column.precedes($1, $0) : column.precedes($0, $1) }
    }
    let columns = try Self.format(options).map(column)
    var rows = options.has("h") || columns.allSatisfy(\.title.isEmpty) ? [] : [columns.map(\.title)]
    for (entry, branch) in options.has("H") ? Self.forest(table) : table.map({ ($0, "") }) {
      rows.append(
        columns.map { (["CMD", "COMMAND"].contains($0.title) ? branch : "") + $0.text(entry) })
    }
    for row in rows {
      system.print(
        row.indices.map { columns[$0].cell(row[$0], isLast: $0 == row.count - 1) }.joined(
          separator: " "))
    }
    return table.isEmpty ? 1 : 0
  }

  /// Parses the options. BSD-style ones (`auxf`, also written `-aux`) become letters that do not
  /// clash with the standard ones: `B` marks the style, `u` becomes `v`, and `f` becomes `H`.
  private static func options(_ arguments: [String]) -> Arguments {
    var words = arguments
    if let first = words.first,
      first.first?.isLetter == true || !first.hasPrefix("--") && first.contains("x")
    {
      let bsdLetters: [Character: Character] = ["u": "v", "f": "H"]
      words[0] = "-B" + first.drop { $0 == "-" }.map { bsdLetters[$0] ?? $0 }
    }
    return Arguments(
      words, for: "ps", flags: "eAaxfFlwvhHB", values: "opPCuk",
      long: [
        "format": "o", "pid": "p", "ppid": "P", "user": "u", "sort": "k", "forest": "H",
        "no-headers": "h", "no-heading": "h",
      ])
  }

  private static func format(_ options: Arguments) -> [String] {
    if options.has("o") { return options.list("o") }
    if options.has("v") {
      return [
        "user", "pid", "%cpu", "%mem", "vsz", "rss", "tname", "stat", "start_time", "bsdtime",
        "args",
      ]
    }
    if options.has("f") || options.has("F") {
      return ["user=UID", "pid", "ppid", "c", "stime", "tname", "time", "cmd"]
    }
    return options.has("B")
      ? ["pid", "tname", "stat", "bsdtime", "args"] : ["pid", "tname", "time", "ucmd"]
  }

  /// The processes that any of the options selects. By default, those of the current terminal.
  private static func selected(
    of table: [ProcessEntry], _ options: Arguments, _ users: AccountNames, currentPID: Int
  ) -> [ProcessEntry] {
    if "eAax".contains(where: options.has) { return table }
    let numbers = options.list("p") + options.operands
    if numbers.isEmpty, !"PCu".contains(where: options.has) {
      let loginShell = table.first { $0.target == .loginShell }?.number
      return table.filter {
        $0.target.program == currentPID || $0.number == loginShell || $0.parent == loginShell
      }
    }
    return table.filter { entry in
      numbers.contains(String(entry.number)) || options.list("P").contains(String(entry.parent))
        || options.list("C").contains { $0.prefix(15) == entry.name }
        || options.list("u").contains(users.text(entry.user))
    }
  }

  /// Orders children after their parents, each with the tree lines to draw before it. The children
  /// of PID 1 are not indented.
  private static func forest(_ table: [ProcessEntry]) -> [(ProcessEntry, String)] {
    let numbers = Set(table.map(\.number)).subtracting([1])
    var children = Dictionary(grouping: table) { numbers.contains($0.parent) ? $0.parent : 0 }
    func rows(below parent: Int, _ indent: String) -> [(ProcessEntry, String)] {
      let siblings = children.removeValue(forKey: parent) ?? []
      return siblings.flatMap { (entry: ProcessEntry) -> [(ProcessEntry, String)] in
        if parent == 0 { return [(entry, "")] + rows(below: entry.number, "") }
        let deeper = indent + (entry == siblings.last ? "    " : " |  ")
        return [(entry, indent + " \\_ ")] + rows(below: entry.number, deeper)
      }
    }
    return rows(below: 0, "")
  }
}

extension Arguments {
  /// The values of an option that takes lists: `-o pid,user -o comm`.
  fileprivate func list(_ letter: Character) -> [String] {
    all(letter).flatMap { $0.split { $0 == "," || $0 == " " }.map(String.init) }
  }
}
