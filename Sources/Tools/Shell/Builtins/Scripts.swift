import Cluster
import Files
import Getopt
import Resources
import Simulation

// Builtins that run scripts or other commands.
extension ShellInterpreter {
  /// Runs `sh -c SCRIPT`, `sh FILE`, or `sh` with a script on standard input.
  mutating func runShell(
    _ program: Builtin, _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    var rest = arguments[...]
    var hasCommandString = false
    let parentSession = system.session
    system.session.begin(isBash: program == .bash)
    do throws(Halt) {
      while let option = rest.first, option.count > 1,
        option.hasPrefix("-") || option.hasPrefix("+")
      {
        rest.removeFirst()
        if option == "--" { break }
        if option == "--version" || option == "--help", program == .bash {
          throw system.unsimulated("bash " + option)
        }
        if option == "--rcfile" || option == "--init-file", program == .bash {
          _ = rest.popFirst()
          system.note("bash " + option, kind: "ignored options")
        }
        if option.hasPrefix("--"), program == .bash { continue }
        for letter in option.dropFirst() where !"ils".contains(letter) {
          if letter == "c" {
            hasCommandString = true
          } else {
            let name = letter == "o" ? rest.popFirst() ?? "" : String(letter)
            try setOption(name, option.hasPrefix("-"), &system)
          }
        }
      }
    } catch {
      system.session = parentSession
      throw error
    }
    var text = ""
    var isInteractiveShell = false
    if hasCommandString {
      guard let first = rest.popFirst() else {
        system.session = parentSession
        throw .exit(2, "sh: 0: -c requires an argument")
      }
      text = first
    } else if let file = rest.popFirst() {
      guard let found = try system.find(file).text else {
        let dialect = system.dialect
        system.session = parentSession
        switch dialect {
        case .bash: throw .exit(127, "bash: \(file): No such file or directory")
        case .ash: throw .exit(2, "sh: can't open '\(file)': No such file or directory")
        case .dash: throw .exit(2, "sh: 0: cannot open \(file): No such file")
        }
      }
      system.session.isScript = true
      text = found
      rest.insert(file, at: rest.startIndex)
    } else {
      text = try input.all(&system).text
      isInteractiveShell = input.isTyped && system.context.isInteractive
      if !isInteractiveShell { input = Input("") }
    }
    system.session.name = rest.popFirst() ?? (program == .bash ? program.rawValue : "sh")
    system.session.arguments = Array(rest)
    // If this shell is the only command of the process, the process keeps the shell's traps.
    let isWholeProgram = path.count <= 3 && callDepth == 1 && system.depth == 0
    var inner = Frame(system, frame.input, session: true)
    inner.session = frame.outerSession?.wrappedValue ?? parentSession
    inner.outputSink = frame.outputSink
    inner.errorSink = frame.errorSink
    path.append(.frame(inner))
    defer { path.removeLast() }
    let nesting = nestingState(system)
    do throws(Halt) {
      if isInteractiveShell {
        try runInteractive(as: program, &system)
      } else {
        isTail = hasCommandString
        _ = try runScript(text, &system)
        isTail = false
      }
    } catch {
      guard case .exit(let status, let message) = error else { throw error }
      restore(nesting, &system)
      if !message.isEmpty { system.printError(message) }
      system.session.status = status
    }
    try leaveShell(parentSession, keepsTraps: isWholeProgram, &system)
    return .next
  }

  /// Reads and runs typed lines until `exit` or end of input.
  private mutating func runInteractive(
    as program: Builtin, _ system: inout System
  ) throws(Halt) {
    // Typed lines are not in the syntax tree, so a checkpoint's path cannot lead to them.
    system.depth += 1
    defer { system.depth -= 1 }
    system.interactiveShellDepth += 1
    var nested: NestedLoop? = system.enterNestedLoop()
    if let saved = nested?.state as? Iteration { self = saved.shell }
    while let text = try system.readLine(prompt: Prompt.text(&system, shell: program)) {
      let nesting = nestingState(system)
      let frame = Frame(system, input)
      if !text.withoutBlanks.isEmpty { typedLines.append(text) }
      do throws(Halt) {
        if try runScript(text, &system) == .exit { break }
      } catch {
        guard case .exit(let status, let message) = error else { throw error }
        restore(nesting, &system)
        if !message.isEmpty { system.printError(message) }
        // Ctrl-C ends a command the way a closed pipe does (141), so report SIGINT's 130 instead.
        system.session.status = status == 141 ? 130 : status
      }
      if system.isCancelled {
        system.isCancelled = false
        leave(frame, &system)
      }
      system.save(Iteration(shell: self), in: &nested)
    }
    system.interactiveShellDepth -= 1
  }

  private mutating func leaveShell(
    _ parentSession: ShellSession, keepsTraps: Bool, _ system: inout System
  ) throws(Halt) {
    try runExitTrap(&system)
    let status = system.session.status
    let traps = system.session.traps
    system.session = parentSession
    system.session.status = status
    if keepsTraps { system.session.traps = traps }
  }

  mutating func runScript(
    _ text: String, _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    path.append(.frame(frame))
    let flow = try runScript(text, &system)
    path.removeLast()
    return flow
  }

  /// Runs `. FILE` or `source FILE`.
  mutating func runFile(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    guard let name = arguments.first else {
      throw .exit(2, "\(errorPrefix): .: filename argument required")
    }
    guard let text = try system.find(name).text else {
      throw .exit(2, "\(errorPrefix): .: cannot open \(name): No such file")
    }
    let flow = try runScript(text, frame, &system)
    return flow == .returnFromFunction ? .next : flow
  }

  /// `env NAME=VALUE… COMMAND`, or the list of variables.
  mutating func runEnv(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    var rest = arguments[...]
    let before = system.session
    while let word = rest.first {
      if word == "-i" || word == "-" {
        system.session.exported = []
      } else if word == "-u", rest.count > 1 {
        rest.removeFirst()
        system.session.exported.removeAll { $0 == rest.first }
      } else if word.hasPrefix("-"), word != "--" {
        system.session = before
        throw system.rejection(
          of: word, by: "env", "env: invalid option -- '\(word.dropFirst())'", status: 125)
      } else if word == "--" {
        rest.removeFirst()
        break
      } else if let equals = word.firstIndex(of: "="), equals > word.startIndex {
        let name = String(word[..<equals])
        system.session.variables[name] = String(word[word.index(after: equals)...])
        if !system.session.exported.contains(name) { system.session.exported.append(name) }
      } else {
        break
      }
      rest.removeFirst()
    }
    var flow = Flow.next
    if let name = rest.popFirst() {
      var frame: Frame = frame
      frame.outerSession = frame.outerSession ?? Shared(wrappedValue: before)
      flow = try invoke(name, Array(rest), frame, &system)
    } else {
      for line in system.session.environmentLines { system.print(line) }
    }
    let status = system.session.status
    system.session = before
    system.session.status = status
    return flow
  }

  /// Runs `timeout DURATION COMMAND`. On a timeout, GNU's exits with 124 and BusyBox's with 143.
  mutating func runTimeout(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) {
    var rest = arguments[...]
    while let option = rest.first, option.hasPrefix("-") {
      rest = rest.dropFirst(option == "-s" || option == "-k" ? 2 : 1)
    }
    guard let word = rest.popFirst(), let name = rest.popFirst(), let time = Self.milliseconds(word)
    else {
      system.printError("Usage: timeout [OPTION] DURATION COMMAND [ARG]...")
      return system.session.status = 125
    }
    let nesting = nestingState(system)
    // A duration of zero means no limit.
    let isInTime = try system.limit(to: Milliseconds(time == 0 ? 1 << 40 : min(time, 1 << 40))) {
      system throws(Halt) in
      _ = try invoke(name, Array(rest), frame, &system)
    }
    if isInTime { return }
    restore(nesting, &system)
    system.session.status = system.imageBase.isBusybox ? 143 : 124
  }

  /// `time COMMAND`.
  mutating func runTimed(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    var rest = arguments[...]
    while let option = rest.first, option.hasPrefix("-") { rest.removeFirst() }
    guard let name = rest.popFirst() else { return .next }
    let start = system.now()
    // A checkpoint would skip the report.
    system.depth += 1
    defer { system.depth -= 1 }
    let flow = try invoke(name, Array(rest), frame, &system)
    let spent = (system.now() - start).count
    let fraction = String(spent % 1000 + 1000).dropFirst()
    system.printError("\nreal\t\(spent / 60000)m\(spent / 1000 % 60).\(fraction)s")
    system.printError("user\t0m0.000s\nsys\t0m0.000s")
    return flow
  }

  /// Runs `xargs`, which appends the words on standard input to a command.
  mutating func runXargs(
    _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    // Options after the command's name are the command's.
    var options: [String] = []
    var rest = arguments[...]
    while let word = rest.first, word.hasPrefix("-"), word.count > 1 {
      rest.removeFirst()
      options.append(word == "-i" || word == "--replace" ? "-I{}" : word)
      let letters: Substring = word.dropFirst().drop { "r0tx".contains($0) }
      if ["I", "n", "L", "P", "d", "-max-args", "-max-procs", "-delimiter"].contains(letters),
        let value = rest.popFirst()
      {
        options.append(value)
      }
    }
    let parsed = try system.options(
      options, of: "xargs", flags: "r0tx", values: "InLPd", ignored: "P")
    let words = xargsWords(parsed, try input.all(&system).text)
    let command = rest.isEmpty ? ["echo"] : Array(rest)
    if words.isEmpty, parsed.has("r") { return .next }
    var groups: [[String]]
    if let placeholder = parsed["I"] {
      groups = []
      for word in words {
        groups.append(command.map { part in part.replacing(placeholder, with: word) })
        try system.spend(bytes: groups[groups.count - 1].reduce(0) { $0 + $1.utf8.count })
      }
    } else if let size = try parsed.number("L"), size > 0, !parsed.has("0"), !parsed.has("d"),
      !words.isEmpty
    {
      let lines: [[String]] = Lines.split(input.rest.text).map { xargsWords(parsed, $0) }.filter {
        !$0.isEmpty
      }
      groups = stride(from: 0, to: lines.count, by: size).map {
        command + lines[$0...].prefix(size).joined()
      }
    } else {
      let lines = try parsed.number("L")
      let count: Int = try parsed.number("n") ?? lines ?? .max
      groups = Self.xargsGroups(command, words, count: max(1, count))
    }
    input = Input("")
    // A checkpoint would skip the remaining groups.
    system.depth += 1
    defer { system.depth -= 1 }
    var exitCode: Int32 = 0
    for group in groups {
      if parsed.has("t") { system.printError(group.joined(separator: " ")) }
      let flow = try invoke(group[0], Array(group.dropFirst()), frame, &system)
      if flow != .next { return flow }
      let status = system.session.status
      if status == 127 || status == 126 { exitCode = status } else if status != 0 { exitCode = 123 }
      if status == 255 { break }
    }
    system.session.status = exitCode
    return .next
  }

  /// Command lines with at most `count` of the words each, and GNU xargs's default size of 128 KiB.
  private static func xargsGroups(_ command: [String], _ words: [String], count: Int) -> [[String]]
  {
    let commandSize: Int = command.reduce(0) { $0 + $1.utf8.count + 1 }
    var groups: [[String]] = [command]
    var size: Int = commandSize
    for word in words {
      let taken: Int = groups[groups.count - 1].count - command.count
      if taken == count || taken > 0 && size + word.utf8.count + 1 > 128 << 10 {
        groups.append(command)
        size = commandSize
      }
      groups[groups.count - 1].append(word)
      size += word.utf8.count + 1
    }
    return groups
  }

  private func xargsWords(_ options: Arguments, _ text: String) -> [String] {
    if options.has("0") {
      return text.unicodeScalars.split(separator: "\0").map { String($0) }
    }
    if let delimiter = options["d"]?.unicodeScalars.first {
      let delimiter: Unicode.Scalar = options["d"] == "\\n" ? "\n" : delimiter
      return text.unicodeScalars.split(separator: delimiter).map { String($0) }
    }
    if options["I"] != nil {
      return Lines.split(text).map { $0.withoutBlanks }.filter { !$0.isEmpty }
    }
    var words: [String] = []
    var word = ""
    var hasWord = false
    var quote: Unicode.Scalar?
    var isEscaped = false
    for scalar in text.unicodeScalars {
      if isEscaped {
        word.unicodeScalars.append(scalar)
        isEscaped = false
      } else if scalar == "\\", quote == nil {
        isEscaped = true
        hasWord = true
      } else if scalar == quote {
        quote = nil
      } else if quote != nil {
        word.unicodeScalars.append(scalar)
      } else if scalar == "'" || scalar == "\"" {
        quote = scalar
        hasWord = true
      } else if [" ", "\t", "\n"].contains(scalar) {
        if hasWord { words.append(word) }
        word = ""
        hasWord = false
      } else {
        word.unicodeScalars.append(scalar)
        hasWord = true
      }
    }
    if hasWord { words.append(word) }
    return words
  }
}
