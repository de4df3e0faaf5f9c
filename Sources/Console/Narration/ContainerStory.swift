import Cluster
import Resources

extension Console {
  /// `why` for one of Docker's containers (`web`, `container/web`): the causes of its last start or end. Nil for other names.
  func containerStory(_ word: String, withEvents: Bool) -> String? {
    let name = word.hasPrefix("container/") ? String(word.dropFirst(10)) : word
    for engine in world.dockers {
      guard let container = engine.containers.first(where: { $0.name == name }) else { continue }
      guard let moment = container.isRunning ? container.startedAt : container.finishedAt else {
        return Text(
          "Container \(name) was created and never started.\n", "容器 \(name) 已创建，但从未启动。\n")[language]
      }
      let headline =
        container.isRunning
        ? Text(
          "Container \(name) started at \(clock(moment))\n", "容器 \(name) 于 \(clock(moment)) 启动\n")
        : Text(
          "Container \(name) exited with \(container.exitCode) at \(clock(moment))\n",
          "容器 \(name) 于 \(clock(moment)) 退出，退出码 \(container.exitCode)\n")
      let journal = world.journal
      for number in (journal.firstKept..<journal.count).reversed() {
        guard let entry = journal[number], entry.at <= moment else { continue }
        switch entry.signal.body {
        case .docker(_, engine.host), .dockerRequest(_, engine.host, _):
          return headline[language] + chain(to: entry.id, withEvents: withEvents)
        default: continue
        }
      }
      return headline[language]
    }
    return nil
  }
}
