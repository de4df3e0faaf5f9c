import Cluster
import Snapshots
import Timeline

// Keeps the most recent finished lines, which `why`, pictures and a lesson's checks refer to. An
// `EndedLine` has the line's process and the range of journal events that it spans.
extension Console {
  /// Records a finished line for `why`, and its API reads for the `fetched` check.
  mutating func remember(_ line: EndedLine, in world: World) {
    log(line, in: world)
    // A check's own reads do not count for a task, and a sandbox has no tasks.
    if !settings.isChecking, !settings.isSandbox {
      findings.fetched.formUnion(
        line.exchanges(in: world).compactMap { $0.target(answeredBy: $1, in: world) })
    }
    if endedLines.count == EndedLine.kept { endedLines.removeFirst() }
    endedLines.append(line)
  }

  /// Starts a new timeline at the current world. The last `why` refers to the old one, so it is cleared.
  package mutating func restartTimeline() {
    timeline = Timeline(world)
    findings.givenCause = nil
  }

  /// Keeps the world, and drops every command that `why`, `branches` or a picture could quote.
  package mutating func forgetCommands() {
    restartTimeline()
    endedLines = []
    resetUndoLimit()
    beginChanges()
  }

  /// Keeps `map` and repeated commands from marking what a hidden command has changed.
  package mutating func forgetComparisons() {
    debugger.mapHistory = []
    debugger.traceWalk = nil
    outputHistory = OutputHistory()
  }

  /// Records the line in the foreground when it has ended, or was ended by the console.
  mutating func rememberForegroundLine() {
    guard let (pid, before) = running.lineStart.foreground, let process = world.process(pid),
      !isPaused
    else { return }
    running.lineStart.foreground = nil
    let events: Range<Int> = min(before.events, world.journal.count)..<world.journal.count
    remember(
      EndedLine(process: process, exit: running.exit, before: before, events: events, trial: nil),
      in: world
    )
  }
}

extension EndedLine {
  /// The line's API requests that got a response, each with that response.
  func exchanges(in world: World) -> [(Request, Response)] {
    events.compactMap { number in
      // Match a response that was delivered to this line's process, and the request that caused it.
      guard let entry = world.journal[number],
        case .response(let response, .process(process.id), _) = entry.signal.body,
        case .request(let request, _)? = entry.cause.flatMap({ world.journal[$0] })?.signal.body
      else { return nil }
      return (request, response)
    }
  }
}

extension Request {
  /// The request's path from the resource name onward, such as `pods?labelSelector=env`. Nil unless
  /// the request is a get or a list that returned at least one object.
  fileprivate func target(answeredBy response: Response, in world: World) -> String? {
    switch response.body {
    case .list(let list) where list.records.isEmpty: return nil
    case .table(let table) where table.rows.isEmpty: return nil
    case .failure: return nil
    default: break
    }
    guard verb == .get || verb == .list, self.path.isEmpty else { return nil }
    let parts: [String] = [world.api.types[kind].resource.plural, name, subresource]
    return parts.filter { !$0.isEmpty }.joined(separator: "/")
      + (self.labelSelector.isEmpty ? "" : "?labelSelector=" + self.labelSelector)
  }
}
