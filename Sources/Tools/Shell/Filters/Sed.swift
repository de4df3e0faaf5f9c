import Cluster
import Getopt
import Patterns

/// Edits lines (GNU sed 4.9): every command except those that use files or run programs, and `l`.
struct Sed: IncrementalCommand {
  let name = "sed"

  private func parse(_ arguments: [String]) -> Arguments {
    Arguments(
      arguments, for: name, flags: "nErisu", values: "ef",
      long: [
        "quiet": "n", "silent": "n", "regexp-extended": "E", "expression": "e", "in-place": "i",
      ])
  }

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let (words, backup) = Self.separatingBackup(arguments)
    let options = try system.checked(parse(words), of: name)
    var operands = options.operands
    var scripts = options.all("e")
    for file in options.all("f") { scripts.append(try system.readFile(file)) }
    if scripts.isEmpty {
      guard !operands.isEmpty else {
        throw .exit(1, "Usage: sed [OPTION]... {script-only-if-no-other-script} [input-file]...")
      }
      scripts = [operands.removeFirst()]
    }
    var reader = SedReader(
      scripts.joined(separator: "\n"), extended: options.has("E") || options.has("r"))
    defer { if let feature = reader.unsupportedFeature { system.note("sed " + feature) } }
    let commands = try reader.script()
    let isSilent: Bool = options.has("n")
    if options.has("i"), operands.isEmpty { throw .exit(1, "sed: no input files") }
    let texts = try Texts(operands, input: input, of: name, &system)
    var status = texts.hasFailed ? Int32(2) : 0
    let isSeparate: Bool = options.has("i") || options.has("s")
    let streams: [[(name: String, text: String)]] =
      isSeparate ? texts.all.map { [$0] } : [texts.all]
    for files in streams {
      guard let (file, text) = files.last else { continue }
      var run = SedRun(
        commands, files.flatMap { Lines.split($0.text) }, isSilent: isSilent, system.effort)
      if let code = run.run(endsInNewline: text.isEmpty || text.utf8.last == 10) { status = code }
      system.effort = run.effort
      try system.checkEffort()
      guard options.has("i") else {
        system.print(run.output, terminator: "")
        continue
      }
      try system.copyUp(file)
      if let backup { system.writeFile(file + backup, text) }
      system.writeFile(file, run.output)
    }
    return status
  }

  /// Removes the backup suffix, which is attached to the option: `-i.bak`, `-Ei.bak`, `--in-place=.bak`.
  private static func separatingBackup(_ arguments: [String]) -> ([String], suffix: String?) {
    var suffix: String?
    let words: [String] = arguments.map { word in
      let flags: Substring = word.dropFirst().prefix { "nErsu".contains($0) }
      let option: String = word.hasPrefix("--") ? "--in-place=" : "-\(flags)i"
      guard word.hasPrefix(option), word != option else { return word }
      suffix = String(word.dropFirst(option.count))
      return "-\(flags)i"
    }
    return (words, suffix)
  }

  func progress(_ arguments: [String], input: String) -> FilterProgress? {
    guard let options = parse(arguments).valid, !options.has("i"),
      !options.options.contains(where: { $0.value.contains("$") || $0.value.contains("N") }),
      !options.operands.contains(where: { $0.contains("$") || $0.contains("N") })
    else { return nil }
    return .wantsMore
  }
}

/// One command of a sed script.
struct SedCommand {
  enum Address {
    case line(Int)
    case last
    case pattern(Regex)
    case step(Int, Int)
  }

  enum Action {
    case print, delete, quit(Int32), number, next, hold, get, append, appendHold, exchange, joinNext
    case substitute(Regex, replacement: [Piece], nth: Int, isGlobal: Bool, prints: Bool)
    case translate([Unicode.Scalar], [Unicode.Scalar])
    case text(Character, String)
    /// `{`, with the number of commands after it that belong to it.
    case block(Int)
    case label(String)
    /// `b`, or `t` and `T`, which depend on whether a substitution was made.
    case branch(String, ifSubstituted: Bool?)
    case printFirstLine, deleteFirstLine, clear, quitSilently(Int32)
  }

  enum Piece {
    case text(String)
    case group(Int)
    /// The letter of `\U`, `\L`, `\E`, `\u` or `\l`.
    case conversion(Unicode.Scalar)
  }

  var first: Address?
  var second: Address?
  var isNegated = false
  var action: Action
  /// Its place among all commands, for the state of ranges.
  var number = 0

  var label: String? { if case .label(let name) = action { name } else { nil } }
}

/// The lines of a sed run and what becomes of them.
struct SedRun {
  private let commands: [SedCommand]
  private let lines: [String]
  private let isSilent: Bool
  var output = ""
  private var place = 0
  private var space = ""
  private var held = ""
  /// Ranges that are open, by their command's number, with the last line where that is known.
  private var open: [Int: Int] = [:]
  private var appended = ""
  private var hasSubstituted: Bool = false
  /// The size of the output after the last input line was printed.
  private var endOfLastLine: Int?
  private(set) var effort: Effort

  init(_ commands: [SedCommand], _ lines: [String], isSilent: Bool, _ effort: Effort) {
    self.effort = effort
    self.commands = commands
    self.lines = lines
    self.isSilent = isSilent
    // The range `0,/RE/` is open before the first line.
    for command in commands { if case .line(0)? = command.first { open[command.number] = -1 } }
  }

  private enum Flow { case next, restart, delete, quit(Int32), quitSilently(Int32) }

  /// Returns the exit code of `q`. A last line without a newline is printed without one.
  mutating func run(endsInNewline: Bool) -> Int32? {
    defer {
      if !endsInNewline, endOfLastLine == output.utf8.count { output.unicodeScalars.removeLast() }
    }
    var isRestarting: Bool = false
    while place < lines.count, !effort.isSpent {
      if !isRestarting {
        space = lines[place]
        hasSubstituted = false
      }
      appended = ""
      isRestarting = false
      let flow = runCycle()
      switch flow {
      case .quitSilently(let status): return status
      case .restart: isRestarting = true
      case .delete: break
      case .next, .quit: if !isSilent { printSpace() }
      }
      output += appended
      if case .quit(let status) = flow { return status }
      if !isRestarting { place += 1 }
    }
    return nil
  }

  private mutating func printSpace() {
    output += space + "\n"
    if place + 1 == lines.count { endOfLastLine = output.utf8.count }
  }

  private mutating func runCycle() -> Flow {
    var next: Int = 0
    while next < commands.count {
      let command: SedCommand = commands[next]
      next += 1
      guard selects(command) != command.isNegated else {
        if case .block(let count) = command.action { next += count }
        continue
      }
      effort.spend(bytes: 8 + space.utf8.count + held.utf8.count)
      if effort.isSpent { return .delete }
      switch command.action {
      case .print: printSpace()
      case .delete: return .delete
      case .quit(let status): return .quit(status)
      case .quitSilently(let status): return .quitSilently(status)
      case .clear: space = ""
      case .printFirstLine: output += (Lines.parts(space).first ?? "") + "\n"
      case .deleteFirstLine:
        let parts: [String] = Lines.parts(space)
        space = parts.dropFirst().joined(separator: "\n")
        return parts.count > 1 ? .restart : .delete
      case .branch(let label, let condition):
        let isTaken: Bool = condition == nil || condition == hasSubstituted
        if condition != nil { hasSubstituted = false }
        effort.spend(commands.count)
        if isTaken { next = commands.firstIndex { $0.label == label } ?? commands.count }
      case .number: output += "\(place + 1)\n"
      case .next:
        guard place + 1 < lines.count else { return isSilent ? .delete : .quit(0) }
        if !isSilent { printSpace() }
        output += appended
        appended = ""
        place += 1
        space = lines[place]
      case .joinNext:
        guard place + 1 < lines.count else { return .quit(0) }
        place += 1
        space += "\n" + lines[place]
      case .hold: held = space
      case .get: space = held
      case .append: space += "\n" + held
      case .appendHold: held += "\n" + space
      case .exchange: swap(&space, &held)
      case .substitute(let regex, let pieces, let nth, let isGlobal, let prints):
        guard substitute(regex, pieces, nth, isGlobal) else { continue }
        hasSubstituted = true
        if prints { printSpace() }
      case .translate(let from, let to):
        space = String(
          scalars:
            space.unicodeScalars.map { scalar in
              from.firstIndex(of: scalar).map { to[$0] } ?? scalar
            })
      case .text("a", let text):
        effort.spend(bytes: text.utf8.count)
        appended += text + "\n"
      case .text("i", let text):
        effort.spend(bytes: text.utf8.count)
        output += text + "\n"
      case .text(_, let text):
        if open[command.number] == nil || command.isNegated { output += text + "\n" }
        return .delete
      case .block, .label: break
      }
    }
    return .next
  }

  private mutating func selects(_ command: SedCommand) -> Bool {
    guard let first = command.first else { return true }
    guard let second = command.second else { return fits(first) }
    if let end = open[command.number] {
      if end >= 0 {
        if place + 1 >= end { open[command.number] = nil }
        return place + 1 <= end
      }
      if fits(second) { open[command.number] = nil }
      return true
    }
    guard fits(first) else { return false }
    switch second {
    case .line(let number): if number > place + 1 { open[command.number] = number }
    case .step(let count, 0): if count > 0 { open[command.number] = place + 1 + count }
    case .last: if place + 1 < lines.count { open[command.number] = lines.count }
    default: open[command.number] = -1
    }
    return true
  }

  private mutating func fits(_ address: SedCommand.Address) -> Bool {
    switch address {
    case .line(let number): return place + 1 == number
    case .last: return place + 1 == lines.count
    case .pattern(let regex): return regex.match(Array(space.unicodeScalars), &effort) != nil
    case .step(let first, let step):
      return step <= 0 ? place + 1 == first : place + 1 >= first && (place + 1 - first) % step == 0
    }
  }

  private mutating func substitute(
    _ regex: Regex, _ pieces: [SedCommand.Piece], _ nth: Int, _ isGlobal: Bool
  ) -> Bool {
    let text = Array(space.unicodeScalars)
    // A list: a string's view copies the whole string for each piece that is appended.
    var result: [Unicode.Scalar] = []
    var from = 0
    var copied = 0
    var count = 0
    var lastEnd = -1
    var hasChanged = false
    while from <= text.count, !effort.isSpent,
      let found = regex.match(text, from: from, &effort)
    {
      let start = found[0]
      let end = found[1]
      // An empty match right behind another one does not count.
      if start == end, start == lastEnd {
        from = start + 1
        continue
      }
      count += 1
      lastEnd = end
      from = end > start ? end : end + 1
      guard count >= nth else { continue }
      result.append(contentsOf: text[copied..<start])
      let replacement: [Unicode.Scalar] = expand(pieces, found, text)
      result.append(contentsOf: replacement)
      copied = end
      hasChanged = true
      if !isGlobal { break }
    }
    guard hasChanged else { return false }
    result.append(contentsOf: text[copied...])
    space = String(scalars: result)
    return true
  }

  /// The replacement for one match.
  private mutating func expand(
    _ pieces: [SedCommand.Piece], _ found: [Int], _ text: [Unicode.Scalar]
  ) -> [Unicode.Scalar] {
    var result: [Unicode.Scalar] = []
    var mode: Unicode.Scalar = "E"
    var once: Unicode.Scalar?
    for piece in pieces {
      var part: [Unicode.Scalar] = []
      switch piece {
      case .conversion(let letter):
        if letter == "u" || letter == "l" { once = letter } else { mode = letter }
      case .text(let text):
        effort.spend(bytes: text.utf8.count)
        part = Array(text.unicodeScalars)
      case .group(let number):
        if 2 * number + 1 < found.count, found[2 * number] >= 0, found[2 * number + 1] >= 0 {
          part = Array(text[found[2 * number]..<found[2 * number + 1]])
        }
      }
      for scalar in part {
        switch once ?? mode {
        case "U", "u": result += scalar.properties.uppercaseMapping.unicodeScalars
        case "L", "l": result += scalar.properties.lowercaseMapping.unicodeScalars
        default: result.append(scalar)
        }
        once = nil
      }
    }
    return result
  }
}
