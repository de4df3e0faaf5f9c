import Cluster
import Messages
import Tree

/// The small shell that serves the prompt, `on HOST`, containers' commands and Dockerfiles' RUN.
package struct Shell: Interpreter {
  private let commands: [any Command]
  /// Names that the prompt accepts besides programs. They are used only for spelling suggestions.
  private let verbs: [String]

  /// Creates a shell with `commands` in addition to the built-in Linux commands. If two commands
  /// have the same name, the one in `commands` wins.
  package init(commands: [any Command], verbs: [String] = []) {
    self.commands = commands + Shell.filters
    self.verbs = verbs
  }

  /// The escape sequence that `clear` prints on a terminal.
  package static let clearing = "\u{1B}[H\u{1B}[2J"

  package func command(_ name: String) -> (any Command)? { commands.first { $0.name == name } }

  package func hasContainerProgram(_ name: String) -> Bool {
    Builtin(rawValue: name)?.isProgram ?? (command(name)?.isInContainers ?? false)
  }

  package func manifest(_ text: String) -> (value: Value?, problem: String) {
    for case let reader as any ManifestReader in commands { return reader.manifest(text) }
    return (nil, "")
  }

  /// Every program and builtin that a line can begin with, in byte order.
  package var names: [String] {
    var names = commands.map(\.name) + Builtin.allCases.map(\.rawValue)
    names.sort { $0.precedes($1) }
    return names.reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }

  package func run(_ line: String, _ system: inout System) throws(Halt) -> Int32 {
    if system.depth == 0 { CommandLog.current?.resume(line, process: system.pid) }
    var interpreter = ShellInterpreter(self)
    if let checkpoint = system.takeCheckpoint() as? ShellCheckpoint {
      interpreter.restore(checkpoint, &system)
    } else if system.depth == 0 {
      interpreter.reportJobs(&system)
      if let text = try system.readPipedInput() { interpreter.input = Input(text) }
    }
    // The caller may have chosen another working directory, as `docker exec -w` does.
    if system.machineName == nil { system.session.variables["PWD"] = system.session.folder }
    if system.depth > 0 {
      let text = system.takeStandardInput()
      let endless: EndlessText? = system.endlessInput
      if !text.isEmpty { interpreter.input = endless.map(Input.init) ?? Input(text) }
    }
    do throws(Halt) {
      _ = try interpreter.run(text: line, &system)
    } catch {
      guard case .exit(let status, let message) = error else { throw error }
      if !message.isEmpty { system.printError(message) }
      system.session.status = status
    }
    try interpreter.runExitTrap(&system)
    return system.session.status
  }

  /// True if the text has a `;` or `&&` outside quotes and comments.
  package static func chainsCommands(_ text: String) -> Bool {
    var lexer = Lexer(text)
    while let token = try? lexer.next() {
      switch token {
      case .end: return false
      case .symbol(";"), .symbol("&&"): return true
      default: continue
      }
    }
    return false
  }

  /// True if the input needs no further line: it has no open quote, bracket or here-document, and
  /// does not end in a line continuation.
  package static func isComplete(_ text: String) -> Bool {
    var backslashes = 0
    let scalars = text.unicodeScalars
    for scalar in (scalars.last == "\n" ? scalars.dropLast() : scalars[...]).reversed() {
      guard scalar == "\\" else { break }
      backslashes += 1
    }
    if let error = syntaxError(inTyped: text) { return !error.isIncomplete }
    // A backslash at the very end joins the next line.
    return backslashes % 2 == 0
  }

  /// The missing terminator, if the input ends inside a here-document or a quoted string.
  package static func terminator(of text: String) -> Terminator? {
    syntaxError(inTyped: text)?.terminator
  }

  private static func syntaxError(inTyped text: String) -> SyntaxError? {
    var lexer = Lexer(text)
    lexer.requiresDelimiters = true
    var parser = Parser(lexer)
    do { _ = try parser.program() } catch { return error }
    return nil
  }

  /// A suggestion for an unknown command: `kubectl get` for `get`, or else the most similar known
  /// name. Nil if no name is close.
  package func nearest(to word: String) -> String? {
    if let program = commands.first(where: { $0.words(after: []).contains(word) }) {
      return program.name + " " + word
    }
    return Spelling.nearest(to: word, among: names + verbs)
  }
}
