import Cluster
import Messages
import Scoring
import Simulation
import Snapshots
import Timeline

// The loop that advances a submitted line. `running.activity` is its state: a program runs in the
// foreground, the cluster settles afterward, or the debugger steps or jumps in time. In the state
// `looking`, the line is tried on a copy of the world to see whether it is read-only. A `Slice`
// limits the work of one call. `pid` is the line's process, and `worker` is the process that it
// waits for, such as the job behind `fg`, or else the same process.
extension Console {
  /// Continues the current activity for at most `limit` rounds. A round is an event or a change of activity.
  package mutating func advance(events limit: Int = 2_000) -> Advance {
    let slice = Slice(lastRound: running.rounds + limit, effort: world.totalEffort)
    while running.rounds < slice.lastRound, !slice.isSpent(in: world) {
      running.rounds += 1
      switch running.activity {
      case .idle:
        running.cutoff = nil
        endCaptureOfLine()
        collectNotes(from: world.limitations)
        hintIfFailed()
        rememberForegroundLine()
        return .finished
      case .looking(let look):
        if let result = advance(look) { return result }
      case .saving(let saving): return .wantsFile(saving.request)
      case .program(let pid):
        if let result = advance(pid, slice) { return result }
      case .settling(let latest):
        if let path = world.awaitedDiskFile {
          if let result = supplyOrRequest(path) { return result }
        } else {
          settle(latest, atBreaks: true, slice)
        }
      case .finishing(let latest): settle(latest, atBreaks: false, slice)
      case .stepping(let remaining, let count): step(remaining, of: count)
      case .travelling(let target, let arrival):
        let limit: Int = slice.lastRound - running.rounds + 1
        if let count = timeline.approach(target, atMost: limit, while: { !slice.isSpent(in: $1) }) {
          running.rounds += count - 1
        } else {
          say(Outcome(out: text(of: arrival)))
          running.activity = .idle
        }
      }
    }
    return .running
  }

  /// Advances the foreground program. Returns nil unless the caller of `advance` must act.
  private mutating func advance(_ pid: Int, _ slice: Slice) -> Advance? {
    collectOutput(pid)
    let foreground = ForegroundProcess(
      pid: pid, isManual: settings.isManual, returnsAtOnce: returnsAtOnce,
      start: running.lineStart,
      timeLimit: settings.lineTimeLimit, cutoff: running.cutoff)
    switch foreground.state(in: world) {
    case .running:
      let printed: Int? = world.process(pid)?.output.count
      run(slice) { _, world in
        guard case .running = foreground.state(in: world) else { return false }
        return world.processes[pid].output.count == printed
      }
    case .exited(let code):
      // A watch that the console stopped has not failed, unless it waited for a condition.
      let purpose: WatchPurpose = running.lineStart.stoppedWatches.last ?? .condition
      running.exit = code == 130 && purpose != .condition ? 0 : code
      followJobs()
      returnToPrompt()
    case .readingInput:
      // The program now owns the prompt. Keep following it, since it may end before the next line.
      moveToBackground(pid)
      running.exit = 0
      returnToPrompt()
    case .needsFile(let path): return supplyOrRequest(path)
    case .needsEdit(let edit): return .wantsEdit(edit)
    case .serving(let isContainer):
      // Wait for a container that will soon exit. Anything else becomes a background job.
      let worker: Int = world.awaitedProcess(of: pid)
      let isAwaited: Bool =
        isContainer && !world.showsOnlyServers(worker) && world.isResultAwaited(of: worker)
      if isContainer, finishCommand(of: pid, canBecomeJob: !isAwaited) { break }
      convertToJob(pid, isContainer: isContainer)
      if isAwaited { failLine(Self.containerLimit.message(from: "docker")[language] + "\n") }
    case .watchingInBackground: moveToBackground(pid)
    case .watchingObjects: followWatch(pid, worker: world.awaitedProcess(of: pid))
    case .watchExhausted: if !finishCommand(of: pid, canBecomeJob: false) { stopWaiting(pid) }
    case .overBudget: return endOverdue(pid)
    case .overPollingLimit: return reachPollingLimit(pid)
    case .endless:
      let isEmpty: Bool = world.hasEmptyCapture(world.attachedShell(of: pid) ?? pid)
      endForeground(pid, worker: pid, saying: isEmpty ? Foreground.emptyCapture : Foreground.notice)
    }
    return nil
  }

  /// True when the prompt returns as soon as a program ends, without waiting for the cluster to settle.
  private var returnsAtOnce: Bool { settings.isManual && debugger.pause == nil }

  private mutating func returnToPrompt() {
    closeLostConnections()
    running.activity = returnsAtOnce ? .idle : .settling(latest: world.now + Self.settlingTime)
  }

  /// After this many watches, the next one ends its whole line, which may be an endless loop.
  private static let mostStoppedWatches: Int = 20

  /// Ends a command that would run until Ctrl-C on a real terminal, and prints `notice`. If
  /// possible, only the command's watch is stopped, and the rest of the line continues.
  mutating func endForeground(_ pid: Int, worker: Int, saying notice: Text = Foreground.notice) {
    if worker == pid, world.canStopWatch(pid),
      running.lineStart.stoppedWatches.count < Self.mostStoppedWatches
    {
      running.lineStart.stoppedWatches.append(world.process(pid)?.watchPurpose ?? .changes)
      say(laidOut(Outcome(err: notice[language])))
      timeline.inject(.stopWatch(process: pid))
      return
    }
    interrupt(pid, worker: worker)
    say(laidOut(Outcome(err: notice[language])))
    running.activity = .idle
  }

  /// Interrupts the foreground program and the job that it waits for.
  mutating func interrupt(_ pid: Int, worker: Int) {
    if interruptShell(attachedTo: pid) { return }
    timeline.inject(.interrupt(process: worker))
    // `fg` has nothing left to wait for.
    if worker != pid {
      timeline.inject(.interrupt(process: pid))
      forget(job: worker)
    }
    collectOutput(pid)
  }

  /// Forgets a job that ended under `fg`, so that it is not reported again.
  private mutating func forget(job pid: Int) {
    let place: Place = promptPlace
    var session = timeline.world.shellSession(at: place)
    session.jobs.removeAll { $0.pid == pid }
    timeline.inject(.remember(session, place))
  }

  /// Supplies a disk file to the world; asks the driver for it if it has not been read yet.
  private mutating func supplyOrRequest(_ path: String) -> Advance? {
    guard let file = running.filesRead.first(where: { $0.path == path }) else {
      return .wantsFile(path)
    }
    timeline.inject(.file(file))
    return nil
  }

  /// The most events that a verb replays in one call; longer jumps report their progress.
  private static let maxEventsPerJump = 50_000

  /// Goes to a point on the branch: at once if it is near, else in slices so that the driver can show progress.
  mutating func travel(to target: TimelinePosition, _ arrival: RunningLine.Arrival) -> Outcome {
    timeline.restoreCheckpoint(to: target)
    guard target.events - timeline.world.journal.count <= Self.maxEventsPerJump else {
      running.activity = .travelling(target, arrival)
      return Outcome()
    }
    timeline.go(to: target)
    return Outcome(out: text(of: arrival))
  }

  private func text(of arrival: RunningLine.Arrival) -> String {
    switch arrival {
    case .position: whereText()
    case .event where settings.isLesson: Text("back one event\n", "已后退一个事件\n")[language]
    case .event:
      timeline.world.journal.last.map { Text("back at ", "回到 ")[language] + snapshot.line(for: $0) }
        ?? ""
    }
  }

  /// Handles events until no foreground event is due by `latest`.
  /// - Parameter atBreaks: false to ignore breakpoints and watchpoints.
  private mutating func settle(_ latest: Instant, atBreaks: Bool, _ slice: Slice) {
    let isDue: (World) -> Bool = { $0.queue.nextForegroundInstant.map { $0 <= latest } ?? false }
    guard isDue(world) else { return running.activity = .idle }
    var traffic: Int = running.consecutiveTrafficEvents
    run(slice, atBreaks: atBreaks) { entry, world in
      if !entry.signal.isBackground { traffic = entry.signal.isTraffic ? traffic + 1 : 0 }
      return traffic <= Self.mostTraffic && isDue(world) && world.awaitedDiskFile == nil
    }
    // A container that keeps sending requests to another never settles, so it is not waited for.
    if traffic > Self.mostTraffic, case .settling = running.activity { running.activity = .idle }
    self.running.consecutiveTrafficEvents = isIdle ? 0 : traffic
  }

  /// Settling ends after this many consecutive events that only advance programs and packets.
  private static let mostTraffic = 5_000

  /// Handles events for the current round, and counts each one after the first as a further round.
  private mutating func run(
    _ slice: Slice, atBreaks: Bool = true, while proceeds: (JournalEntry, World) -> Bool
  ) {
    let count: Int = run(atMost: slice.lastRound - running.rounds + 1, atBreaks: atBreaks) {
      proceeds($0, $1) && !slice.isSpent(in: $1)
    }
    if count == 0 { running.activity = .idle } else { running.rounds += count - 1 }
  }

  /// Handles events until `proceeds` returns false, a job prints, or a pause or breakpoint matches.
  /// - Returns: the number of events, which is 0 only if none is pending.
  mutating func run(
    atMost limit: Int, atBreaks: Bool = true, while proceeds: (JournalEntry, World) -> Bool
  ) -> Int {
    var isAtPause: Bool = false
    var reason: String?
    let events = timeline.run(atMost: limit) {
      [jobs = running.backgroundPrograms, pause = debugger.pause, stops = debugger.stops, language]
      entry, world
      in
      isAtPause = pause?.matches(entry, world) ?? false
      if atBreaks, !isAtPause { reason = stops.hit(by: entry, world, language) }
      return proceeds(entry, world) && !isAtPause && reason == nil
        && jobs.allSatisfy { (world.process($0.pid)?.output.count ?? 0) == $0.taken }
    }
    guard let events else { return 0 }
    collectBackgroundOutput()
    if isAtPause {
      if case .program(let pid) = running.activity { collectOutput(pid) }
      debugger.pause = nil
      running.paused = (running.activity, running.taken)
      running.activity = .idle
    } else if let reason {
      if case .program(let pid) = running.activity { moveToBackground(pid) }
      say(Outcome(out: forScreenReader(reason)))
      running.activity = .idle
    }
    return events.count
  }

  /// True when time has stopped at `pause` and not resumed since.
  package var isPaused: Bool { running.paused != nil }

  /// Resumes the program that `Debugger.pause` suspended. If there is none, lets the cluster
  /// settle.
  package mutating func proceed() {
    let before = running.paused
    running.paused = nil
    guard case (.program(let pid), let count)? = before,
      (timeline.world.process(pid)?.output.count ?? 0) >= count
    else {
      running.activity = .settling(latest: timeline.world.now + Self.settlingTime)
      return
    }
    running.activity = .program(pid)
    running.taken = count
  }

  /// Makes the following calls of `advance` run until the cluster settles, as after a line.
  package mutating func settle() {
    running.paused = nil
    running.activity = .settling(latest: timeline.world.now + Self.settlingTime)
  }

  /// Appends the foreground program's new output to the console's output.
  mutating func collectOutput(_ pid: Int) {
    // The output of a repeated command is buffered, so that its changed lines can be marked.
    if compareOutput(pid) { return }
    guard let process = timeline.world.process(pid), running.taken < process.output.count else {
      return
    }
    for piece in process.output[running.taken...] {
      running.pieces.append(PrintedText(piece.text, isError: piece.stream == .error))
    }
    explainLookup(in: process.output[running.taken...], of: process)
    running.taken = process.output.count
  }

  /// Returns to the prompt while the program keeps running. Its further output appears as simulated
  /// time advances.
  mutating func moveToBackground(_ pid: Int) {
    collectOutput(pid)
    running.backgroundPrograms.append((pid, running.taken))
    running.activity = .idle
  }

  /// Turns a program that runs until interrupted, such as a server, into a background job. The
  /// learner can then keep typing, as if in a second terminal.
  private mutating func convertToJob(_ pid: Int, isContainer: Bool) {
    let worker: Int = world.awaitedProcess(of: pid)
    let line = timeline.world.process(worker)?.line ?? ""
    let place: Place = promptPlace
    var session = timeline.world.shellSession(at: place)
    if !session.jobs.contains(where: { $0.pid == worker }) {
      session.jobs.removeAll { timeline.world.process($0.pid)?.isRunning != true }
      let number = (session.jobs.map(\.number).max() ?? 0) + 1
      session.jobs.append(ShellSession.Job(number: number, pid: worker, line: line))
      timeline.inject(.remember(session, place))
    }
    // The job never ends by itself, so the `fg` that waits for it is interrupted.
    if worker != pid { timeline.inject(.interrupt(process: pid)) }
    moveToBackground(pid)
    running.exit = 0
    let number = session.jobs.first { $0.pid == worker }?.number ?? 1
    running.heldJobs.append(worker)
    let keys =
      settings.isTerminal
      ? Text("Ctrl-C or kill %\(number)", " Ctrl-C 或 kill %\(number) ")
      : Text(
        "kill %\(number)", " kill %\(number) ")
    let text =
      isContainer
      ? Text(
        "(On a real machine the container keeps this terminal until Ctrl-C stops it. Here it runs on while you type; \(keys.english) stops it.)\n",
        "（在真实的机器上，容器会一直占用这个终端，按 Ctrl-C 才会停止。这里它继续运行，可以接着输入命令；用\(keys.chinese)停止。）\n")
      : Text(
        "(It goes on while you type; \(keys.english) ends it.)\n",
        "（它在后台继续运行，可以接着输入命令；用\(keys.chinese)结束。）\n")
    say(laidOut(Outcome(err: text[language])))
    returnToPrompt()
  }

  /// Starts to show the output of any job of the prompt's shell that is not followed yet.
  private mutating func followJobs() {
    for job in timeline.world.shellSession(at: promptPlace).jobs
    where !running.backgroundPrograms.contains(where: { $0.pid == job.pid }) {
      running.backgroundPrograms.append((job.pid, 0))
    }
    collectBackgroundOutput()
  }

  /// Appends the background programs' new output to the console's output. After a move back in
  /// time, output is shown again when the program prints it again.
  mutating func collectBackgroundOutput() {
    for index in running.backgroundPrograms.indices {
      let output =
        timeline.world.process(running.backgroundPrograms[index].pid)?.output ?? PagedArray()
      for piece in output.dropFirst(running.backgroundPrograms[index].taken) {
        running.pieces.append(PrintedText(piece.text, isError: piece.stream == .error))
      }
      running.backgroundPrograms[index].taken = output.count
    }
  }

  /// Runs the current activity to its end.
  ///
  /// - Parameters:
  ///   - readFile: returns a disk file's contents, or nil and an error message.
  ///   - isOverLimit: called every 100 events. If it returns true, the line is left unfinished.
  ///   - observe: receives each state of the line, before the console responds to it.
  /// - Returns: false if `isOverLimit` stopped the line.
  @discardableResult
  package mutating func finish(
    readFile: (String) -> (text: String?, problem: String), isOverLimit: ((Console) -> Bool)? = nil,
    observe: ((Advance) -> Void)? = nil
  ) -> Bool {
    while true {
      if isOverLimit?(self) == true { return false }
      let state: Advance = isOverLimit == nil ? advance() : advance(events: 100)
      observe?(state)
      switch state {
      case .running, .longWait, .cutOff: continue
      case .finished: return true
      case .wantsFile(let path):
        let found = readFile(path)
        supply(file: path, found.text, problem: found.problem)
      case .wantsEdit: supply(edited: nil, problem: "")
      }
    }
  }

  /// Submits a line, runs it to its end and returns all of its output.
  package mutating func run(
    _ line: String, readFile: (String) -> (text: String?, problem: String)
  ) -> Outcome {
    submit(line)
    finish(readFile: readFile)
    let notes = drainNotes()
    let printed: [PrintedText] = drainPieces()
    var outcome = Outcome(
      out: printed.filter { !$0.isError }.map(\.text).joined(),
      err: printed.filter(\.isError).map(\.text).joined(), exit: running.exit, notes: notes)
    outcome.tinted = printed.first?.tinted
    if printed.count == 1 { outcome.form = printed[0].form }
    return outcome
  }
}
