import Cluster
import Resources
import Tree

/// One step on the path from the top of the syntax tree to the command that is running.
enum Step: Sendable {
  /// An index into `Program.items`.
  case item(Int)
  /// An index into `Item.operands`.
  case operand(Int)
  /// A branch of `if` or `case`.
  case branch(Int)
  /// An iteration of a loop. For a `for` loop, `words` holds the remaining words.
  case iteration(words: ArraySlice<String>)
  /// The state to restore after a command with redirections, a subshell or a script.
  case frame(Frame)
  /// The source that `sh -c`, `eval` or `.` is running.
  case script(String)
  case function(String)
}

/// The shell state to restore when a command finishes.
struct Frame: Sendable {
  /// The whole session, saved only for a subshell or a child shell.
  var session: ShellSession?
  /// The session before the command's own variables were set, as by `NAME=VALUE` or `env`.
  var outerSession: Shared<ShellSession>?
  /// The names that `NAME=VALUE` sets for the command.
  var assigned: [String] = []
  var outputSink: Sink
  var errorSink: Sink
  var input: Input
  var arguments: [String]
  var name: String

  init(_ system: System, _ input: Input, session: Bool = false) {
    self.session = session ? system.session : nil
    outputSink = system.outputSink
    errorSink = system.errorSink
    self.input = input
    arguments = system.session.arguments
    name = system.session.name
  }

  /// Restores the variables that `NAME=VALUE` set for this command only.
  func restoreAssigned(in session: inout ShellSession) {
    guard let before = outerSession?.wrappedValue else { return }
    for name in assigned {
      session.variables[name] = before.variables[name]
      if !before.exported.contains(name) { session.exported.removeAll { $0 == name } }
    }
  }
}

/// The state of the shell at the start of a loop iteration, from which a suspended process resumes.
struct ShellCheckpoint: ProgramState {
  let path: [Step]
  let functions: [ShellInterpreter.Function]
  let input: Input
  let session: ShellSession
  let outputSink: Sink
  let errorSink: Sink
  let iterationCount: Int
  let randomCount: Int
  let running: [RunningProgram]
  let loops: [RunningLoop]
}

/// A shell at the start of an iteration of a `NestedLoop`.
struct Iteration: Sendable {
  let shell: ShellInterpreter
  /// The remaining words of a `for` loop.
  var words: ArraySlice<String> = []
  /// The exit code of the last iteration of `while`.
  var status: Int32 = 0
}

/// The unread part of standard input.
struct Input: Sendable {
  private var unread: ArraySlice<UInt8>
  /// True when the input comes from the keyboard, if there is one, rather than from a pipe or a file.
  let isTyped: Bool
  /// The stream of which `unread` is only a part, if the input never ends.
  private var source: EndlessText?
  /// The size that was last asked of `source`, and the bytes that this gave.
  private var loaded: (size: Int, count: Int) = (0, 0)

  init() {
    unread = []
    isTyped = true
  }

  init(_ bytes: Bytes) {
    unread = bytes[...]
    isTyped = false
  }

  init(_ text: String) { self.init(text.bytes) }

  init(_ source: EndlessText) {
    self.init("")
    self.source = source
  }

  var rest: Bytes { Bytes(unread) }

  /// The unread part of an input that never ends; nil for any other.
  var endless: EndlessText? {
    let offset: Int = loaded.count - unread.count
    return source?.map { bytes, _ in Bytes(bytes.dropFirst(offset)) }
  }

  /// Makes `rest` longer if the input never ends. Throws at the limit.
  mutating func extend(_ system: inout System) throws(Halt) {
    guard let source else { return }
    guard loaded.size < EndlessText.limit.count else {
      throw system.refuse(EndlessText.limit, by: source.writer)
    }
    let size: Int = max(4_096, loaded.size * 4)
    try system.spend(size / 64)
    let beginning: Bytes = try source.beginning(size, &system)
    unread = beginning.dropFirst(loaded.count - unread.count)
    loaded = (size, beginning.count)
  }

  /// All of the unread input. Throws if it never ends.
  func all(_ system: inout System) throws(Halt) -> Bytes {
    if let source { throw system.refuse(EndlessText.limit, by: source.writer) }
    return rest
  }

  /// Reads a line without its newline; nil at end of input. `isWhole` is false if the newline is
  /// missing.
  mutating func line(_ system: inout System) throws(Halt) -> (text: String, isWhole: Bool)? {
    while source != nil, !unread.contains(10) { try extend(&system) }
    guard !unread.isEmpty else { return nil }
    let line: ArraySlice<UInt8> = unread.prefix { $0 != 10 }
    defer { unread = unread.dropFirst(line.count + 1) }
    return (line.text, line.count < unread.count)
  }
}

/// The interpreter's nesting counters, saved so that they can be restored after catching an error.
struct NestingState {
  let path: Int
  let loopDepth: Int
  let conditionDepth: Int
  let prerequisiteDepth: Int
  let callDepth: Int
  let depth: Int
  let running: [RunningProgram]
  let isTail: Bool
}

extension ShellInterpreter {
  func nestingState(_ system: System) -> NestingState {
    NestingState(
      path: path.count, loopDepth: loopDepth, conditionDepth: conditionDepth,
      prerequisiteDepth: prerequisiteDepth, callDepth: callDepth, depth: system.depth,
      running: system.running, isTail: isTail)
  }

  mutating func restore(_ nesting: NestingState, _ system: inout System) {
    path.removeLast(max(0, path.count - nesting.path))
    loopDepth = nesting.loopDepth
    conditionDepth = nesting.conditionDepth
    prerequisiteDepth = nesting.prerequisiteDepth
    callDepth = nesting.callDepth
    system.depth = nesting.depth
    system.running = nesting.running
    isTail = nesting.isTail
  }

  /// Restores the state from before a command. Standard input is restored only if `restoringInput`
  /// is true, because a command without an input redirection consumes the shell's input.
  mutating func leave(
    _ frame: Frame, _ system: inout System, restoringInput: Bool
  ) {
    let remainingInput = input
    leave(frame, &system)
    if !restoringInput { input = remainingInput }
  }

  mutating func leave(_ frame: Frame, _ system: inout System) {
    if let session = frame.session {
      let status = system.session.status
      system.session = session
      system.session.status = status
    }
    system.outputSink = frame.outputSink
    system.errorSink = frame.errorSink
    input = frame.input
  }

  /// Saves a checkpoint if possible, and advances simulated time every 200 iterations. Call it at
  /// the start of each iteration of a loop except the first.
  mutating func beginIteration(_ words: ArraySlice<String>, _ system: inout System) throws(Halt) {
    try system.spend()
    iterationCount += 1
    if !system.canCheckpoint { busyIterationCount += 1 }
    if iterationCount > 200 {
      // A loop that never waits would freeze simulated time, so 200 iterations take one second.
      let isBusy = busyIterationCount >= 199
      iterationCount = 0
      busyIterationCount = 0
      if isBusy { try system.work(.seconds(1)) } else { try system.sleep(.seconds(1)) }
    }
    guard system.canCheckpoint else { return }
    system.checkpoint(
      ShellCheckpoint(
        path: path + [.iteration(words: words)], functions: functions, input: input,
        session: system.session, outputSink: system.outputSink, errorSink: system.errorSink,
        iterationCount: iterationCount, randomCount: randomCount, running: system.running,
        loops: system.loops))
  }

  /// Loads a checkpoint. The next run of the script follows its path back to the saved iteration.
  mutating func restore(_ checkpoint: ShellCheckpoint, _ system: inout System) {
    resumption = checkpoint.path[...]
    resumedLoops = checkpoint.loops[...]
    functions = checkpoint.functions
    input = checkpoint.input
    iterationCount = checkpoint.iterationCount
    randomCount = checkpoint.randomCount
    system.running = checkpoint.running
    system.session = checkpoint.session
    system.outputSink = checkpoint.outputSink
    system.errorSink = checkpoint.errorSink
  }
}
