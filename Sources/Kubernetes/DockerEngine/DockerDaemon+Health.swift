import Simulation
import Tree

// Runs health checks as processes in their containers.
extension DockerDaemon {
  static func startHealthCheck(
    of id: String, startedAt: Instant, on engine: Int, cause: EventID,
    _ env: inout some DockerEnvironment
  ) {
    guard let index = env.docker.engines[engine].container(id) else { return }
    let container = env.docker.engines[engine].containers[index]
    guard container.state == .running, container.startedAt == startedAt,
      let check = container.configuration.health, let kind = check.test.first
    else { return }
    var context = ProcessContext()
    context.place = Place(container: id, on: env.docker.engines[engine].host)
    let words = Array(check.test.dropFirst())
    let line =
      kind == "CMD-SHELL"
      ? words.joined(separator: " ") : words.map(shellQuoted).joined(separator: " ")
    let program = env.start(
      ProcessSpec(line: line, context: context, role: .probe(.liveness)), cause: cause)
    env.scheduleWake(
      .endCheck(container: id, program: program), on: env.docker.engines[engine].host,
      afterMicroseconds: check.timeout.count *| 1000, cause: cause)
  }

  /// Handles the exit of a health check. Returns false if the process is not in a Docker container.
  package static func healthCheckExited(
    _ pid: Int, _ status: Int32, cause: EventID?, _ env: inout some DockerEnvironment
  ) -> Bool {
    let process = env.status(ofProcess: pid)
    guard case .container(let host, "", let id) = process.place else { return false }
    recordResult(
      id, status, env.output(ofProcess: pid), since: process.startedAt, on: host,
      cause, &env)
    return true
  }

  /// Handles a health check's timeout. A check that is still running is killed and counts as
  /// failed.
  static func endHealthCheck(
    of id: String, _ pid: Int, on host: String, cause: EventID, _ env: inout some DockerEnvironment
  ) {
    guard env.status(ofProcess: pid).isRunning,
      let engine = env.docker.engine(on: host), let index = engine.container(id),
      let check = engine.containers[index].configuration.health
    else { return }
    let printed = env.output(ofProcess: pid)
    env.kill(pid, cause: cause)
    let time = GoDuration(nanoseconds: check.timeout.count *| 1_000_000).text
    let text = "Health check exceeded timeout (\(time))" + (printed.isEmpty ? "" : ": " + printed)
    recordResult(id, -1, text, since: env.status(ofProcess: pid).startedAt, on: host, cause, &env)
  }

  private static func recordResult(
    _ id: String, _ status: Int32, _ output: String, since start: Instant, on host: String,
    _ cause: EventID?, _ env: inout some DockerEnvironment
  ) {
    guard let engine = env.docker.engineIndex(on: host) else { return }
    var effects: [DockerEffect] = []
    env.docker.engines[engine].checked(id, status, output, since: start, at: env.now, &effects)
    apply(effects, on: host, cause: cause ?? EventID(0), &env)
  }
}
