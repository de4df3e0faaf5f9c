import Cluster
import Resources
import Simulation

extension Console {
  /// `why` for one of Docker's containers (`web`, `container/web`): the causes of its last start or end. Nil for other names.
  func containerStory(
    _ word: String, withEvents: Bool, on host: String? = nil, _ index: inout CauseIndex
  ) -> String? {
    let name = word.hasPrefix("container/") ? String(word.dropFirst(10)) : word
    for engine in world.dockers where engine.host == host ?? engine.host {
      guard let container = engine.containers.first(where: { $0.name == name }) else { continue }
      guard let moment = container.isRunning ? container.startedAt : container.finishedAt else {
        return Text(
          "Container \(name) was created and never started.\n", "容器 \(name) 已创建，但从未启动。\n")[language]
          + diagnosisText(of: container, on: engine)
      }
      let headline =
        container.isRunning
        ? Text(
          "Container \(name) started at \(clock(moment))\n", "容器 \(name) 于 \(clock(moment)) 启动\n")
        : Text(
          "Container \(name) exited with code \(container.exitCode) at \(clock(moment))\n",
          "容器 \(name) 于 \(clock(moment)) 退出，退出码 \(container.exitCode)\n")
      let story = lastStartOrExit(of: name, on: engine.host).map {
        chain(to: $0, withEvents: withEvents, &index)
      }
      return headline[language] + (story ?? "") + diagnosisText(of: container, on: engine)
    }
    return nil
  }

  /// The event that last started or ended a container; nil if a fault did, between events.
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
