import Resources
import Simulation
import Tree

// Health checks are programs of dockerd's own in its containers.
extension World {
  mutating func startHealthCheck(
    of id: String, startedAt: Instant, on engine: Int, cause: EventID
  ) {
    guard let index = dockers[engine].container(id) else { return }
    let container = dockers[engine].containers[index]
    guard container.state == .running, container.startedAt == startedAt,
      let check = container.configuration.health, let kind = check.test.first
    else { return }
    var context = ProcessContext()
    context.place = Self.place(of: id, on: dockers[engine].host)
    let words = Array(check.test.dropFirst())
    let line =
      kind == "CMD-SHELL"
      ? words.joined(separator: " ") : words.map(shellQuoted).joined(separator: " ")
    let program = start(
      Process(line: line, context: context, role: .probe(.liveness)), cause: cause)
    schedule(
      .docker(.endCheck(container: id, program: program), host: dockers[engine].host),
      afterMicroseconds: check.timeout.count *| 1000, cause: cause, background: true)
  }

  /// A check has ended by itself; false where no engine had it made.
  mutating func checkedInDocker(_ pid: Int, _ status: Int32, cause: EventID?) -> Bool {
    let process = processes[pid]
    guard case .container(let host, "", let id) = process.context.place else { return false }
    take(
      id, status, process.text(.output) + process.text(.error), since: process.startedAt, on: host,
      cause)
    return true
  }

  /// A check that is still at work when its time is over counts as failed, and is killed.
  mutating func endHealthCheck(of id: String, _ pid: Int, on host: String, cause: EventID) {
    guard processes[pid].isRunning,
      let engine = dockerEngine(on: host), let place = engine.container(id),
      let check = engine.containers[place].configuration.health
    else { return }
    let printed = processes[pid].text(.output) + processes[pid].text(.error)
    kill(pid, cause: cause)
    let time = GoDuration(nanoseconds: check.timeout.count *| 1_000_000).text
    let text = "Health check exceeded timeout (\(time))" + (printed.isEmpty ? "" : ": " + printed)
    take(id, -1, text, since: processes[pid].startedAt, on: host, cause)
  }

  private mutating func take(
    _ id: String, _ status: Int32, _ output: String, since start: Instant, on host: String,
    _ cause: EventID?
  ) {
    guard let engine = dockers.firstIndex(where: { $0.host == host }) else { return }
    var effects: [DockerEffect] = []
    dockers[engine].checked(id, status, output, since: start, at: now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0))
  }
}
