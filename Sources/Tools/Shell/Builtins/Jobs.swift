import Cluster

// Job control: `&`, `jobs`, `fg`, `bg`, `wait` and `kill`.
extension ShellInterpreter {
  mutating func startJob(_ line: String, _ system: inout System) throws(Halt) {
    let pid = try system.spawn(line)
    let number = (system.session.jobs.map(\.number).max() ?? 0) + 1
    system.session.jobs.append(ShellSession.Job(number: number, pid: pid, line: line))
    system.session.lastBackground = system.visibleNumber(of: pid)
    system.session.status = 0
    let isInSubshell = path.contains {
      if case .frame(let frame) = $0 { frame.session != nil } else { false }
    }
    if system.isAtPrompt, !isInSubshell {
      system.printError("[\(number)] \(system.visibleNumber(of: pid))")
    }
  }

  /// Reports the jobs that have finished since the previous line, with their output.
  mutating func reportJobs(_ system: inout System) {
    guard system.isAtPrompt else { return }
    for job in system.session.jobs {
      guard let end = system.exitResult(of: job.pid) else { continue }
      finish(job, end, &system)
      let state =
        switch end.status {
        case 0: "Done"
        case 129: "Hangup"
        case 137: "Killed"
        case 143: "Terminated"
        default: "Exit \(end.status)"
        }
      system.printError("[\(job.number)]+  \(state.rightPadded(to: 24))\(job.line)")
    }
  }

  /// Removes a finished job, and prints its output unless that has been shown already.
  private mutating func finish(
    _ job: ShellSession.Job, _ end: (status: Int32, output: String, error: String),
    _ system: inout System
  ) {
    // In a container, the output has gone to the log. An interactive prompt has already shown the
    // output of jobs from earlier lines.
    let isOfEarlierLine = job.pid < system.pid
    if case .container = system.context.place {
    } else if !(system.isAtPrompt && system.context.isInteractive && isOfEarlierLine) {
      if !end.output.isEmpty { system.print(end.output, terminator: "") }
      if !end.error.isEmpty { system.printError(end.error, terminator: "") }
    }
    system.session.jobs.removeAll { $0.pid == job.pid }
  }

  mutating func listJobs(_ system: inout System) {
    let stopped = Set(system.processTable().filter(\.isStopped).compactMap(\.target.program))
    for (index, job) in system.session.jobs.enumerated() {
      let marker: String =
        switch system.session.jobs.count - index {
        case 1: "+"
        case 2: "-"
        default: " "
        }
      let state: String =
        if stopped.contains(job.pid) {
          "Stopped"
        } else if system.isRunning(job.pid) {
          "Running"
        } else {
          "Done"
        }
      system.print(
        "[\(job.number)]\(marker)  \(state.rightPadded(to: 24))\(job.line)"
          + (state == "Running" ? " &" : ""))
    }
  }

  /// The job for a job spec such as `%1`, `1` or `%%`. Without a spec, the most recent job.
  private func job(_ spec: String?, _ system: System) -> ShellSession.Job? {
    guard let spec, spec != "%%", spec != "%+" else { return system.session.jobs.last }
    let number = spec.hasPrefix("%") ? Int(spec.dropFirst()) : Int(spec)
    return system.session.jobs.first { $0.number == number }
  }

  mutating func resumeJob(
    _ builtin: Builtin, _ arguments: [String], _ system: inout System
  ) throws(Halt) {
    guard let job = job(arguments.first, system) else {
      let word = arguments.first ?? "current"
      throw .exit(1, "\(errorPrefix): \(builtin.rawValue): \(word): no such job")
    }
    if system.processTable().contains(where: { $0.isStopped && $0.target.program == job.pid }) {
      _ = try system.signal(job.pid, "CONT")
    }
    if builtin == .bg { return system.print("[\(job.number)]+ \(job.line) &") }
    system.print(job.line)
    if let end = try system.end(of: job.pid) {
      finish(job, end, &system)
      system.session.status = end.status
    }
  }

  mutating func wait(_ arguments: [String], _ system: inout System) throws(Halt) {
    system.session.status = 0
    if arguments.isEmpty {
      for job in system.session.jobs {
        let past = system.exitResult(of: job.pid)
        guard let end = past == nil ? try system.end(of: job.pid) : past else {
          system.session.status = 143
          return
        }
        finish(job, end, &system)
      }
      return
    }
    for word in arguments {
      let named =
        word.hasPrefix("%")
        ? job(word, system)
        : system.session.jobs.first { system.visibleNumber(of: $0.pid) == Int(word) }
      guard let job = named else {
        system.session.status = 127
        continue
      }
      guard let end = try system.end(of: job.pid) else {
        system.session.status = 143
        return
      }
      finish(job, end, &system)
      system.session.status = end.status
    }
  }

  mutating func kill(_ arguments: [String], _ system: inout System) throws(Halt) {
    var name = "TERM"
    var targets: [String] = []
    var rest = arguments[...]
    while let word = rest.popFirst() {
      if word == "-l" { return system.print("HUP INT QUIT KILL USR1 USR2 TERM CONT STOP") }
      if word == "-s", let next = rest.popFirst() {
        name = Self.signalName(next) ?? next
      } else if word.hasPrefix("-"), word.count > 1, targets.isEmpty {
        guard let signal = Self.signalName(String(word.dropFirst())) else {
          throw .exit(1, "\(errorPrefix): kill: invalid signal number or name: \(word.dropFirst())")
        }
        name = signal
      } else {
        targets.append(word)
      }
    }
    guard !targets.isEmpty else {
      throw .exit(2, "\(errorPrefix): kill: usage: kill [-signal] pid…")
    }
    for target in targets {
      let number = Int(target)
      let succeeded: Bool
      if let number, let entry = system.processTable().first(where: { $0.number == number }) {
        guard entry.user == system.fileUser.user || system.has(.kill) else {
          throw .exit(1, "\(errorPrefix): kill: Operation not permitted")
        }
        // `kill -0`, whose signal name is EXIT, only tests whether the process exists.
        succeeded = name == "EXIT" ? true : try system.signal(number: number, name)
      } else if target.hasPrefix("%"), let pid = job(target, system)?.pid {
        succeeded = name == "EXIT" ? system.isRunning(pid) : try system.signal(pid, name)
      } else {
        succeeded = false
      }
      guard succeeded else {
        system.printError("\(errorPrefix): kill: No such process")
        system.session.status = 1
        continue
      }
    }
  }
}
