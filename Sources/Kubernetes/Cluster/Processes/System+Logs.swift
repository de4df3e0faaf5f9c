import Simulation

extension System {
  /// The log lines of a container's current or previous run, each with its newline if it has one.
  /// Nil if there was no such run.
  package mutating func containerLog(
    node: String, pod: String, container: String, previous: Bool
  ) -> [Process.Piece]? {
    let world = world
    let answer = tape.perform(at: {
      let log = world.log(node: node, pod: pod, container: container)
      let pieces = previous ? log?.previous : log?.current
      return .pieces(pieces.map { ContainerLog.lines($0, terminator: "\n") })
    })
    if case .pieces(let pieces) = answer { return pieces }
    return nil
  }

  /// The output of a container in all of its runs, line by line.
  package mutating func log(at place: ProcessContext.Place) -> [Process.Piece] {
    var seen: Int = 0
    return log(at: place, after: &seen)
  }

  /// The lines after a position in a container's log, which moves past them. A running container's
  /// unfinished last line is left for later.
  /// - Parameter isVerbatim: true to add no newline to a stopped container's unfinished last line.
  package mutating func log(
    at place: ProcessContext.Place, after seen: inout Int, isVerbatim: Bool = false
  ) -> [Process
    .Piece]
  {
    let world = world
    let start: Int = seen
    let position = tape.perform(at: {
      let isRunning: Bool = world.runtimeContainer(at: place)?.isRunning == true
      return .number(world.log(at: place).map { isRunning ? $0.wholeCount : $0.count } ?? start)
    })
    guard case .number(let end) = position, end > start else { return [] }
    seen = end
    let answer = tape.perform(at: {
      guard let log = world.log(at: place) else { return .pieces(nil) }
      let lines: [Process.Piece] = log.lines(after: start, upTo: end)
      let wholeLines: Int = lines.count - (isVerbatim && end > log.wholeCount ? 1 : 0)
      return .pieces(
        lines.enumerated().map { index, line in
          Process.Piece(
            stream: line.stream, text: line.text + (index < wholeLines ? "\n" : ""), at: line.at)
        })
    })
    if case .pieces(let pieces?) = answer { return pieces }
    return []
  }

  /// The positions in a container's log from the last dropped piece to the end.
  package mutating func logRange(at place: ProcessContext.Place) -> Range<Int> {
    let world = world
    let answer = tape.perform(at: {
      let log: ContainerLog? = world.log(at: place)
      return .numbers([Int64(log?.droppedCount ?? 0), Int64(log?.count ?? 0)])
    })
    guard case .numbers(let ends) = answer else { return 0..<0 }
    return Int(ends[0])..<Int(ends[1])
  }

  /// Waits until one of the containers has a line after its position, or has stopped.
  package mutating func awaitLog(of containers: [(place: ProcessContext.Place, seen: Int)])
    throws(Halt)
  {
    // The caller learns of a stop from an API, which may lag behind.
    if case .flag(false) = try perform(.logChange(containers)) { try sleep(.seconds(1)) }
  }
}

extension World {
  /// Resumes the processes in `awaitLog`: with true for new lines, and false for a stop.
  mutating func notifyLogWatchers(cause: EventID) {
    let watchers: [Int] = logWatchers
    logWatchers = []
    for pid in watchers {
      guard processes[pid].isRunning, case .logChange(let containers)? = processes[pid].tape.pending
      else { continue }
      if containers.contains(where: { log(at: $0.place)?.wholeCount ?? 0 > $0.seen }) {
        resolve(pid, .flag(true), cause: cause)
      } else if containers.contains(where: { runtimeContainer(at: $0.place)?.isRunning != true }) {
        resolve(pid, .flag(false), cause: cause)
      } else if !logWatchers.contains(pid) {
        logWatchers.append(pid)
      }
    }
  }
}
