import Cluster
import Resources
import Simulation

// Advances a submitted line: runs programs, lets the cluster settle, travels in time.
extension Console {
  /// Carries on with what is under way, for so many events at most.
  package mutating func advance(events limit: Int = 2_000) -> Advance {
    let before = timeline.world.totalEffort
    for _ in 0..<limit {
      if abs(timeline.world.totalEffort - before) > Self.slice { return .running }
      rounds += 1
      switch activity {
      case .idle:
        endCaptureOfLine()
        collectNotes(from: timeline.world.limitations)
        hintIfFailed()
        return .finished
      case .looking(let look):
        if let wanted = advance(look) { return wanted }
      case .saving(let saving): return .wantsFile(saving.target)
      case .program(let pid):
        if let wanted = advance(pid) { return wanted }
      case .settling(let latest):
        if let path = timeline.world.fileWantedBehind {
          if let wanted = give(path) { return wanted }
        } else {
          settle(latest, atBreaks: true)
        }
      case .finishing(let latest): settle(latest, atBreaks: false)
      case .stepping(let left, let count): step(left, of: count)
      case .travelling(let target, let arrival):
        if timeline.approach(target) { continue }
        say(Outcome(out: text(of: arrival)))
        activity = .idle
      }
    }
    return .running
  }

  private mutating func advance(_ pid: Int) -> Advance? {
    take(pid)
    guard let process = timeline.world.process(pid), process.isRunning else {
      exit = timeline.world.process(pid)?.exitStatus ?? 0
      followJobs()
      activity =
        isManual && pause == nil ? .idle : .settling(latest: timeline.world.now + Self.settlingTime)
      return nil
    }
    if process.inputPrompt != nil {
      // The prompt is the program's now; it may yet be ended before a line is typed.
      leave(pid)
      exit = 0
      activity =
        isManual && pause == nil ? .idle : .settling(latest: timeline.world.now + Self.settlingTime)
      return nil
    }
    if let path = process.wantedFile ?? timeline.world.fileWantedBehind { return give(path) }
    if let edit = process.wantedEdit { return .wantsEdit(edit) }
    let worker = timeline.world.worker(of: pid)
    // `fg` waits for its job; once that has ended, its own end is an event that is still to come.
    let isWatching =
      timeline.world.process(worker)?.isRunning == true && timeline.world.isWatching(worker)
      && !timeline.world.hasDeadline(of: worker)
    if timeline.world.isHeldByContainers(worker, patience: Self.patience) {
      keep(pid, worker: worker, isContainer: true)
      return nil
    }
    if isWatching, timeline.world.syncsFiles(worker) {
      keep(pid, worker: worker)
      return nil
    }
    let isForeground = timeline.world.showsContainers(worker)
    if isWatching, isManual, pause == nil, !isForeground {
      // The watch goes on by itself, with the prompt back.
      leave(pid)
      return nil
    }
    if isWatching, timeline.world.watchesObjects(worker), followWatch(pid, worker: worker) {
      return nil
    }
    if !isForeground, isWatching, timeline.world.isSettled,
      !timeline.world.hasWorkAhead || age(of: process) > Self.longestWatch
    {
      // Nothing more will come: the sandbox ends a watch as Ctrl-C would.
      endForeground(pid, worker: worker)
      return nil
    }
    if timeline.world.isServing(worker) || timeline.world.waitsForHungEngine(worker),
      !timeline.world.hasDeadline(of: worker)
    {
      keep(pid, worker: worker)
      return nil
    }
    if endOverdue(pid) { return nil }
    if isEndless(process), !isManual, !timeline.world.hasDeadline(of: pid) {
      // The learner cannot press Ctrl-C in model time, so the sandbox interrupts the program.
      endForeground(pid, worker: pid)
      return nil
    }
    guard let entry = timeline.step() else {
      activity = .idle
      return nil
    }
    stop(at: entry)
    return nil
  }

  /// Ends a command that a real terminal would wait for until Ctrl-C, and says so.
  mutating func endForeground(_ pid: Int, worker: Int, saying notice: Text = Foreground.notice) {
    timeline.inject(.interrupt(process: worker))
    // `fg` has nothing left to wait for.
    if worker != pid {
      timeline.inject(.interrupt(process: pid))
      forget(job: worker)
    }
    take(pid)
    say(laidOut(Outcome(err: notice[language])))
    activity = .idle
  }

  /// Forgets a job that ended under `fg`, so that it is not reported again.
  private mutating func forget(job pid: Int) {
    let place = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    var session = timeline.world.memory(at: place)
    session.jobs.removeAll { $0.pid == pid }
    timeline.inject(.remember(session, place))
  }

  /// Supplies a disk file to the world; asks the driver for it if it has not been read yet.
  private mutating func give(_ path: String) -> Advance? {
    guard let file = filesRead.first(where: { $0.path == path }) else { return .wantsFile(path) }
    timeline.inject(.file(path: path, text: file.text, problem: file.problem))
    return nil
  }

  /// How long a program has run, in microseconds.
  private func age(of process: Process) -> Int64 {
    let start = process.startedBy.flatMap { timeline.world.journal[$0]?.at }
    return start.map { timeline.world.now.microseconds - $0.microseconds } ?? 0
  }

  /// How long a container may have the terminal before the prompt comes back without its end.
  private static let patience = Milliseconds.seconds(15)

  /// How long a watch goes on that nobody stops, in microseconds.
  private static let longestWatch: Int64 = 600_000_000

  /// The most events that a verb replays in one call; longer jumps report their progress.
  private static let shortJourney = 50_000

  /// Goes to a point on the branch: at once if it is near, else in slices so that the driver can show progress.
  mutating func travel(to target: TimelinePosition, _ arrival: Arrival) -> Outcome {
    timeline.turn(to: target)
    guard target.events - timeline.world.journal.count <= Self.shortJourney else {
      activity = .travelling(target, arrival)
      return Outcome()
    }
    while timeline.approach(target) {}
    return Outcome(out: text(of: arrival))
  }

  private mutating func text(of arrival: Arrival) -> String {
    shownEvent = timeline.world.journal.last?.id
    return switch arrival {
    case .whereabouts: whereText()
    case .event:
      timeline.world.journal.last.map { Text("back at ", "回到 ")[language] + line(for: $0) } ?? ""
    }
  }

  /// True when a machine's program would run for ever: nothing more will arrive, or 15 seconds have passed.
  private func isEndless(_ process: Process) -> Bool {
    guard process.isUsingTool, let tool = process.tool else { return false }
    return timeline.world.isEndless(tool: tool)
  }

  private mutating func settle(_ latest: Instant, atBreaks: Bool) {
    guard let next = timeline.world.queue.nextForegroundInstant, next <= latest else {
      activity = .idle
      return
    }
    guard let entry = timeline.step() else {
      activity = .idle
      return
    }
    stop(at: entry, atBreaks: atBreaks)
    if !entry.signal.isBackground { traffic = entry.signal.isTraffic ? traffic + 1 : 0 }
    // A container that keeps sending requests to another never settles, so it is not waited for.
    if traffic > Self.mostTraffic, case .settling = activity { activity = .idle }
    if case .idle = activity { traffic = 0 }
  }

  private static let mostTraffic = 5_000

  mutating func stop(at entry: JournalEntry, atBreaks: Bool = true) {
    if !left.isEmpty { takeLeft() }
    if let pause, pause.matches(entry, timeline.world) {
      if case .program(let pid) = activity { take(pid) }
      self.pause = nil
      paused = (activity, taken)
      activity = .idle
    } else if atBreaks, let reason = stops.hit(by: entry, timeline.world, language) {
      if case .program(let pid) = activity { leave(pid) }
      say(Outcome(out: aloud(reason)))
      activity = .idle
    }
  }

  /// True when time has stopped at `pause` and not resumed since.
  package var isPaused: Bool { paused != nil }

  /// Goes on from where `pause` stopped time; with nothing to go on with, the cluster settles.
  package mutating func proceed() {
    let before = paused
    paused = nil
    guard case (.program(let pid), let count)? = before,
      (timeline.world.process(pid)?.output.count ?? 0) >= count
    else {
      activity = .settling(latest: timeline.world.now + Self.settlingTime)
      return
    }
    activity = .program(pid)
    taken = count
  }

  /// Lets the cluster come to rest, as after a line.
  package mutating func settle() {
    paused = nil
    activity = .settling(latest: timeline.world.now + Self.settlingTime)
  }

  /// Takes over what the foreground program has printed.
  mutating func take(_ pid: Int) {
    if recollect(pid) { return }
    guard let process = timeline.world.process(pid), taken < process.output.count else { return }
    for piece in process.output[taken...] { pieces.append((piece.stream == .error, piece.text)) }
    explainLookup(in: process.output[taken...], of: process)
    taken = process.output.count
  }

  /// Gives the prompt back while a program runs on; what it prints is shown when time has gone so far.
  private mutating func leave(_ pid: Int) {
    take(pid)
    left.append((pid, taken))
    activity = .idle
  }

  /// Gives the prompt back while a program waits for connections, as a second terminal would; it becomes a job.
  private mutating func keep(_ pid: Int, worker: Int, isContainer: Bool = false) {
    let line = timeline.world.process(worker)?.line ?? ""
    let place = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    var session = timeline.world.memory(at: place)
    if !session.jobs.contains(where: { $0.pid == worker }) {
      session.jobs.removeAll { timeline.world.process($0.pid)?.isRunning != true }
      let number = (session.jobs.map(\.number).max() ?? 0) + 1
      session.jobs.append(ShellSession.Job(number: number, pid: worker, line: line))
      timeline.inject(.remember(session, place))
    }
    // `fg` has nothing to wait for that comes by itself.
    if worker != pid { timeline.inject(.interrupt(process: pid)) }
    leave(pid)
    exit = 0
    let number = session.jobs.first { $0.pid == worker }?.number ?? 1
    held.append(worker)
    let keys =
      isTerminal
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
    activity =
      isManual && pause == nil ? .idle : .settling(latest: timeline.world.now + Self.settlingTime)
  }

  /// Shows what the jobs of the prompt print, as it comes.
  private mutating func followJobs() {
    let place = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    for job in timeline.world.memory(at: place).jobs
    where !left.contains(where: { $0.pid == job.pid }) {
      left.append((job.pid, 0))
    }
    takeLeft()
  }

  /// Takes over what programs have printed that run on; after a step back they print it once more.
  mutating func takeLeft() {
    for place in left.indices {
      let output = timeline.world.process(left[place].pid)?.output ?? PagedArray()
      for piece in output.dropFirst(left[place].taken) {
        pieces.append((piece.stream == .error, piece.text))
      }
      left[place].taken = output.count
    }
  }

  /// Runs what is under way to its end; `readFile` gives a file's text or the system's reason against it.
  package mutating func finish(readFile: (String) -> (text: String?, problem: String)) {
    while true {
      switch advance() {
      case .running: continue
      case .finished: return
      case .wantsFile(let path):
        let found = readFile(path)
        supply(file: path, found.text, problem: found.problem)
      case .wantsEdit: supply(edited: nil, problem: "")
      }
    }
  }

  /// A whole line with its output in one piece.
  package mutating func run(
    _ line: String, readFile: (String) -> (text: String?, problem: String)
  ) -> Outcome {
    submit(line)
    finish(readFile: readFile)
    let notes = drainNotes()
    let printed = drain()
    return Outcome(
      out: printed.filter { !$0.isError }.map(\.text).joined(),
      err: printed.filter(\.isError).map(\.text).joined(), exit: exit, notes: notes)
  }
}
