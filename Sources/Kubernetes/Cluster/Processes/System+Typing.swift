import Simulation

extension System {
  /// The next line that is typed for the program, after a prompt; nil at the end of input, and where nobody types.
  package mutating func readLine(prompt: String) throws(Halt) -> String? {
    guard context.isInteractive else { return nil }
    guard case .input(let text) = try perform(.input(prompt: prompt)) else {
      preconditionFailure("a line was answered by something else")
    }
    return text
  }

  /// The number of the program that a container was started for; nil where none of it runs.
  package mutating func mainProgram(
    of place: ProcessContext.Place
  ) -> (pid: Int, printed: Int)? {
    let world = world
    let answer = tape.perform(at: { .number(world.runtime.mainProcesses[place] ?? -1) })
    let count = tape.perform(at: { .number(world.runtime.logs[place]?.current.count ?? 0) })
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

  /// Waits for what another program prints beyond so many pieces, for its end, or until it reads a line.
  package mutating func attached(
    to pid: Int, seen: Int, forInput: Bool
  ) throws(Halt) -> AttachedNews {
    guard case .attached(let news) = try perform(.attach(pid, seen: seen, forInput: forInput))
    else { preconditionFailure("an attachment was answered by something else") }
    return news
  }

  /// Gives another program the line that it waits for, or the end of its input.
  package mutating func feed(_ text: String?, to pid: Int) throws(Halt) {
    _ = try perform(.feed(pid, text))
  }

  /// Why a container's runtime cannot start a program; nil where the container has it (runc's words).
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

  /// True when a program that small images lack is available here: it came with the image, or was installed.
  package mutating func hasPackaged(_ program: String) -> Bool {
    guard !SystemPackage.isEverywhere(program),
      let image = container(at: context.place)?.image, !image.brings(program)
    else { return true }
    if known(SystemPackage.path(of: program))?.isFile == true { return true }
    return false
  }

  /// The system whose tools the program runs among: its container's image decides, machines have Debian.
  package var imageBase: ImageBase {
    container(at: context.place)?.image?.base ?? .debian
  }
}

extension World {
  /// Why runc cannot run a further program in a container; nil if it can.
  fileprivate func startProblem(of program: String, at place: ProcessContext.Place) -> String? {
    let lookup: ProgramLookup = programLookup(at: place)
    if let (path, problem) = lookup.problem(program) {
      return problem.message(path) ?? ExecProblem.denial(of: program)
    }
    if lookup.has(program) { return nil }
    return ExecProblem.absence(of: program)
  }
}
