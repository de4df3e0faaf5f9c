import Simulation

// Calls for interactive programs and for clients such as `kubectl exec` and `docker attach`.
// `perform` suspends the program until the world answers. `tape.perform(at:)` does not: it reads the
// world once and records the value, so that replays see the same one.
extension System {
  /// Shows a prompt and reads a typed line. Returns nil at the end of input, or if the program is
  /// not interactive.
  package mutating func readLine(prompt: String) throws(Halt) -> String? {
    guard context.isInteractive else { return nil }
    guard case .input(let text) = try perform(.input(prompt: prompt)) else {
      preconditionFailure("a line was answered by something else")
    }
    return text
  }

  /// The ID of a container's main process, and the number of output pieces in its log so far; nil
  /// if it has no running main process.
  package mutating func mainProgram(
    of place: ProcessContext.Place
  ) -> (pid: Int, printed: Int)? {
    let world = world
    let answer = tape.perform(at: { .number(world.runtime.mainProcesses[place] ?? -1) })
    let count = tape.perform(at: { .number(world.runtime.logs[place]?.count ?? 0) })
    guard case .number(let pid) = answer, pid >= 0, case .number(let printed) = count else {
      return nil
    }
    return (pid, printed)
  }

  /// True when the runtime reports a container's server or program as running.
  package mutating func hasLivingContainer(at place: ProcessContext.Place) -> Bool {
    let world = world
    let answer = tape.perform(at: {
      let container = world.runtimeContainer(at: place)
      return .flag(
        container?.isRunning == true
          && (!world.servers(at: place).isEmpty || world.runtime.mainProcesses[place] != nil))
    })
    if case .flag(let flag) = answer { return flag }
    return false
  }

  /// Waits until a process has more than `seen` pieces of output or exits, or, if `forInput` is
  /// set, until it reads a line.
  package mutating func attached(
    to pid: Int, seen: Int, forInput: Bool
  ) throws(Halt) -> AttachUpdate {
    guard case .attached(let update) = try perform(.attach(pid, seen: seen, forInput: forInput))
    else { preconditionFailure("an attachment was answered by something else") }
    return update
  }

  /// Sends a line, or end of input for nil, to a process that is reading.
  package mutating func feed(_ text: String?, to pid: Int) throws(Halt) {
    _ = try perform(.feed(pid, text))
  }

  /// runc's error if it cannot execute a program in a container; nil if it can.
  package mutating func startProblem(
    of program: String, at place: ProcessContext.Place
  ) -> String? {
    let world = world
    let answer = tape.perform(at: { .text(world.startProblem(of: program, at: place)) })
    guard case .text(let problem?) = answer else { return nil }
    let isDenied: Bool =
      program.contains("/")
      && world.programLookup(at: place).problem(program)?.problem == .notExecutable
    failure = CommandFailure(place: place, call: .exec(program, isDenied ? .denied : .missing))
    let search: ProgramSearch = world.programLookup(at: place).search
    report(MissingPrograms.limitation(executing: program, in: search.image, search))
    return problem
  }

  /// containerd's error for a `startProblem`.
  package mutating func execFailure(_ problem: String) -> String {
    var identity = Random(seed: UInt64(now().microseconds))
    return
      "Internal error occurred: error executing command in container: failed to exec in container: failed to start exec \"\(identity.hexadecimal(words: 4))\": OCI runtime exec failed: exec failed: unable to start container process: \(problem): unknown"
  }

  /// True when a program that small images lack is available here: it came with the image, or was
  /// installed. Always true outside a container.
  package mutating func hasPackaged(_ program: String) -> Bool {
    guard !SystemPackage.isEverywhere(program),
      let image = container(at: context.place)?.image, !image.includesProgram(program)
    else { return true }
    if simulatedFile(SystemPackage.path(of: program))?.isFile == true { return true }
    return false
  }

  /// The base system that provides the program's tools: that of its container's image, or Debian on
  /// a machine.
  package var imageBase: ImageBase {
    container(at: context.place)?.image?.base ?? .debian
  }
}

extension World {
  /// runc's error if it cannot execute a program in a container; nil if it can.
  fileprivate func startProblem(of program: String, at place: ProcessContext.Place) -> String? {
    let lookup: ProgramLookup = programLookup(at: place)
    if let (path, problem) = lookup.problem(program) {
      return problem.message(path) ?? ExecProblem.denial(of: program)
    }
    if lookup.has(program) { return nil }
    return ExecProblem.absence(of: program)
  }
}
