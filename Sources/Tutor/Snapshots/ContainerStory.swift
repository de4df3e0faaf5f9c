import Cluster
import Messages
import Narration
import Simulation

// Answers `why CONTAINER` from history. `chain(to:)` lists what led to an event, as raw events if
// `withEvents` is set, and the journal's occurrences record what the Docker engine did.
extension Snapshot {
  /// Explains why a Docker container last started or exited.
  package func story(
    ofContainer id: String, on host: String, withEvents: Bool, _ index: inout CauseIndex
  )
    -> Reasoning
  {
    guard let container = dockerContainer(id, on: host) else {
      return Reasoning()
    }
    let name: String = container.name
    guard let moment = container.isRunning ? container.startedAt : container.finishedAt else {
      return Reasoning(
        .remark,
        Text(
          "Container \(name) was created and never started.\n", "容器 \(name) 已创建，但从未启动。\n")[language]
      )
    }
    let headline =
      container.isRunning
      ? Text(
        "Container \(name) started at \(clock(moment))\n", "容器 \(name) 于 \(clock(moment)) 启动\n")
      : Text(
        "Container \(name) exited with code \(container.exitCode) at \(clock(moment))\n",
        "容器 \(name) 于 \(clock(moment)) 退出，退出码 \(container.exitCode)\n")
    let story = lastStartOrExit(of: name, on: host).map {
      chain(to: $0, withEvents: withEvents, &index)
    }
    return Reasoning(joining: [Reasoning(.remark, headline[language]), story ?? Reasoning()])
  }

  /// The event that last started or ended a container; nil if a fault did so between events.
  private func lastStartOrExit(of name: String, on host: String) -> EventID? {
    for item in world.journal.occurrences.reversed() {
      switch item.occurrence {
      case .docker(.containerStarted(name, _), host), .docker(.containerExited(name, _, _), host),
        .docker(.containerFailedToStart(name, _), host):
        return item.isDuringEvent ? world.journal[item.eventCount]?.id : nil
      default: continue
      }
    }
    return nil
  }
}
