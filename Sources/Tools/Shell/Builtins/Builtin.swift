import Cluster

/// A command that the shell runs itself, because it uses the shell's state or runs other commands.
enum Builtin: String, CaseIterable {
  case nothing = ":"
  case dot = "."
  case alias, ash, bash, bg, `break`, busybox, cd, command, `continue`, dash, declare, env, eval
  case exec, exit, export, `false`, fg, history
  case jobs, kill, local, nice, nohup, pwd, read, readonly, `return`, set, setsid, sh, shift, sleep
  case source, stdbuf, sudo, time, timeout, trap
  case `true`, type, ulimit, umask, unalias, unset, wait, watch, which, xargs

  /// True if the builtin also exists as an executable, which can run without a shell.
  var isProgram: Bool {
    [
      .ash, .bash, .busybox, .env, .false, .kill, .nice, .nohup, .pwd, .setsid, .sh, .sleep,
      .stdbuf, .time, .timeout, .true, .watch, .which, .xargs,
    ].contains(self)
  }
}

extension Builtin {
  /// The builtins that have a process of their own while they run.
  fileprivate static let processes: [Builtin] = [
    .ash, .bash, .dash, .sh, .sleep, .time, .timeout, .watch, .xargs,
  ]
  var isProcess: Bool { Self.processes.contains(self) }
}

extension ShellInterpreter {
  /// Runs a builtin. An error becomes its exit code, unless the error must end the shell.
  mutating func run(
    _ builtin: Builtin, _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    let nesting = nestingState(system)
    system.session.status = builtin == .exit || builtin == .return ? system.session.status : 0
    do throws(Halt) {
      try system.rejectUnsimulatedOption(arguments, of: builtin.rawValue)
      return try perform(builtin, arguments, frame, &system)
    } catch {
      guard case .exit(let status, let message) = error, !Self.isSpecial(builtin),
        builtin != .set || isBash(system)
      else {
        throw error
      }
      restore(nesting, &system)
      if !message.isEmpty { system.printError(message) }
      system.session.status = status
      return .next
    }
  }

  /// An error in these ends the shell (POSIX.1-2017, 2.8.1).
  private static func isSpecial(_ builtin: Builtin) -> Bool {
    [.eval, .exec, .dot, .source].contains(builtin)
  }

  private mutating func perform(
    _ builtin: Builtin, _ arguments: [String], _ frame: Frame, _ system: inout System
  ) throws(Halt) -> Flow {
    switch builtin {
    case .nothing, .true: break
    case .umask:
      guard let word = arguments.first else {
        system.print(String(system.session.umask, radix: 8).leftPadded(to: 4, with: "0"))
        break
      }
      guard let mask = UInt16(word, radix: 8) else {
        throw .exit(2, "\(errorPrefix): umask: Illegal number: \(word)")
      }
      system.session.umask = mask & 0o777
    case .false: system.session.status = 1
    case .break: return loopDepth == 0 ? .next : .breakLoop(min(loopDepth, count(arguments)))
    case .continue: return loopDepth == 0 ? .next : .continueLoop(min(loopDepth, count(arguments)))
    case .return, .exit:
      if let text = arguments.first {
        guard let number = Int32(text), number >= 0 else {
          throw .exit(2, "\(errorPrefix): \(builtin.rawValue): Illegal number: \(text)")
        }
        system.session.status = number & 255
      }
      return builtin == .exit ? .exit : .returnFromFunction
    case .sh, .ash, .bash, .dash: return try runShell(builtin, arguments, frame, &system)
    case .eval: return try runScript(arguments.joined(separator: " "), frame, &system)
    case .dot, .source: return try runFile(arguments, frame, &system)
    case .exec:
      guard let name = arguments.first else { return .next }
      _ = try invoke(name, Array(arguments.dropFirst()), frame, replacing: true, &system)
      return .exit
    case .command, .type, .which: return try find(builtin, arguments, frame, &system)
    case .env: return try runEnv(arguments, frame, &system)
    case .timeout: try runTimeout(arguments, frame, &system)
    case .time: return try runTimed(arguments, frame, &system)
    case .nice, .nohup, .setsid, .stdbuf: return try runPrefixed(arguments, frame, &system)
    case .sudo: return try runAsRoot(arguments, frame, &system)
    case .watch: return try watch(arguments, frame, &system)
    case .xargs: return try runXargs(arguments, frame, &system)
    case .cd: try changeFolder(arguments, &system)
    case .pwd:
      system.print((arguments == ["-P"] ? system.realPath(".") : nil) ?? system.session.folder)
    case .busybox: return try runApplet(arguments, frame, &system)
    case .declare, .export, .local, .readonly: try export(builtin, arguments, &system)
    case .unset:
      for name in arguments where !name.hasPrefix("-") {
        try requireWritable(name, system)
        if name.hasSuffix("[0]") { system.session.variables[String(name.dropLast(3))] = nil }
        system.session.set(name, to: [])
        system.session.exported.removeAll { $0 == name }
      }
    case .alias: alias(arguments, &system)
    case .unalias: unalias(arguments, &system)
    case .set: try set(arguments, &system)
    case .shift:
      let count = count(arguments)
      guard count <= system.session.arguments.count else {
        throw .exit(2, "\(errorPrefix): shift: can't shift that many")
      }
      system.session.arguments.removeFirst(count)
    case .read: try read(arguments, &system)
    case .sleep: try sleep(arguments, &system)
    case .trap: try trap(arguments, &system)
    case .jobs: listJobs(&system)
    case .fg, .bg: try resumeJob(builtin, arguments, &system)
    case .wait: try wait(arguments, &system)
    case .kill: try kill(arguments, &system)
    case .history: try showHistory(arguments, &system)
    case .ulimit: showLimits(arguments, &system)
    }
    return .next
  }

  /// The numeric argument of `break`, `continue` or `shift`, which is at least 1.
  private func count(_ arguments: [String]) -> Int {
    max(1, arguments.first.flatMap { Int($0) } ?? 1)
  }
}
