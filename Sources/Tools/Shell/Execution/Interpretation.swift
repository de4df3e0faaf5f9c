import Cluster
import Resources
import Simulation

/// One run of shell text: what the shell holds beside the session.
struct Interpretation {
  /// How a command leaves the list that it stands in.
  enum Flow: Hashable {
    case next
    case leaveLoop(Int)
    case nextRound(Int)
    case leaveFunction
    case exit
  }

  struct Function: Sendable {
    let name: String
    let body: [Statement]
    let documents: [Word]
  }

  let shell: Shell
  var documents: [Word] = []
  var functions: [Function] = []
  var input = Input()
  /// How many loops a `break` here could leave.
  var loops = 0
  /// How deep in functions and scripts this stands.
  var calls = 0
  /// Within a condition, where a failure does not end a shell with -e.
  var conditions = 0
  /// Rounds of loops since time last passed.
  var rounds = 0
  /// The number of those rounds that made no call to the world.
  var busyRounds = 0
  /// The number of values that `$RANDOM` has had.
  var draws = 0
  var line = 1
  /// True at the last command of a `sh -c`: the shell then becomes the command that it runs.
  var isTail = false
  /// The status of the last `$(…)` of the command at hand.
  var substitutionStatus: Int32?
  /// The number of `<(…)` whose files exist now.
  var openSubstitutions: Int = 0
  /// The lines of the conversations that this is in, for `history`.
  var typed: [String] = []
  /// Where in the program this stands, and where it has to go on.
  var path: [Step] = []
  var resumption: ArraySlice<Step> = []
  /// The loops of a checkpoint that have yet to be entered again.
  var resumedLoops: ArraySlice<RunningLoop> = []

  init(_ shell: Shell) { self.shell = shell }

  /// The prefix of the shell's error messages: `sh: 1`.
  var place: String { "sh: \(line)" }

  // MARK: Texts

  /// Runs a text as a program of its own, as the outermost one or for `sh -c`, `eval` and `.`.
  mutating func run(
    text: String, _ system: inout System
  ) throws(Halt) -> Flow {
    try system.spend(bytes: text.utf8.count)
    let program: Program
    let aliases = system.isAtPrompt && calls == 0 ? system.session.aliases : StringMap()
    let options = ParserOptions(aliases: aliases, dialect: system.dialect)
    do throws(SyntaxError) {
      program = try system.parsed(text, options: options) { () throws(SyntaxError) in
        try Parser.parse(text, aliases: options.aliases, dialect: options.dialect).program
      }
    } catch {
      if let feature = error.feature { throw system.unsimulated("bash " + feature, status: 2) }
      system.record(.source(file: "", line: nil, error: message(for: error, system), nil))
      throw .exit(2, message(for: error, system))
    }
    guard calls < 50 else { throw .exit(2, "\(place): too many levels of nesting") }
    calls += 1
    defer { calls -= 1 }
    let before = (documents, line)
    documents = program.documents
    let flow = try run(program, &system)
    (documents, line) = before
    return flow
  }

  mutating func run(_ program: Program, _ system: inout System) throws(Halt) -> Flow {
    var first = 0
    if case .item(let place)? = resumption.first {
      resumption.removeFirst()
      first = place
    }
    let isTailBefore = isTail
    defer { isTail = isTailBefore }
    for place in first..<max(first, program.items.count) {
      isTail = isTailBefore && place == program.items.count - 1
      path.append(.item(place))
      let flow = try run(program.items[place], &system)
      path.removeLast()
      if flow != .next { return flow }
      if let flow = try takeSignals(&system) { return flow }
    }
    return .next
  }

  private mutating func run(_ item: Item, _ system: inout System) throws(Halt) -> Flow {
    let isTailBefore = isTail
    if item.isBackground, resumption.isEmpty {
      try startJob(item.text, &system)
      return .next
    }
    var first = 0
    if case .operand(let place)? = resumption.first {
      resumption.removeFirst()
      first = place
    }
    let earlier: CommandFailure? = system.failure
    for place in first..<max(first, item.operands.count) {
      let operand = item.operands[place]
      if resumption.isEmpty, let runsOnSuccess = operand.runsOnSuccess,
        (system.session.status == 0) != runsOnSuccess
      {
        continue
      }
      let isLast = place == item.operands.count - 1
      isTail = isTailBefore && isLast && operand.pipeline.stages.count == 1
      path.append(.operand(place))
      if !isLast { conditions += 1 }
      let substitutions = openSubstitutions
      let flow = try run(operand.pipeline, &system)
      closeSubstitutions(after: substitutions, &system)
      if !isLast { conditions -= 1 }
      path.removeLast()
      if flow != .next { return flow }
      if isLast, system.session.exitsOnError, conditions == 0, system.session.status != 0,
        !operand.pipeline.isNegated
      {
        return .exit
      }
    }
    // A list or a compound command that succeeds has handled the failures in it.
    if system.session.status == 0, conditions == 0, system.failure != earlier {
      system.failure = nil
    }
    return .next
  }

  /// Runs what a trap says for each signal that has come.
  private mutating func takeSignals(_ system: inout System) throws(Halt) -> Flow? {
    guard let action = system.session.traps["TERM"], !action.isEmpty else { return nil }
    guard system.nextSignal() != nil else { return nil }
    let flow = try runTrap(action, &system)
    return flow == .next ? nil : flow
  }

  /// Runs the trap of a shell that ends. The shell keeps its status unless the trap exits.
  mutating func runExitTrap(_ system: inout System) throws(Halt) {
    guard let action = system.session.traps["EXIT"], !action.isEmpty else { return }
    system.session.traps["EXIT"] = nil
    let status: Int32 = system.session.status
    if try runTrap(action, &system) != .exit { system.session.status = status }
  }

  private mutating func runTrap(_ action: String, _ system: inout System) throws(Halt) -> Flow {
    // A trap has no place in the program, so its loops must not make checkpoints.
    system.depth += 1
    defer { system.depth -= 1 }
    isTail = false
    return try run(text: action, &system)
  }
}

extension System {
  /// True for an interactive shell on a machine, which reports its jobs and expands aliases.
  var isAtPrompt: Bool {
    if case .container = context.place { return false }
    return depth == 0
  }
}

/// What the parsing of a script depends on, besides its text.
private struct ParserOptions: Equatable, Sendable {
  let aliases: StringMap
  let dialect: Dialect
}
