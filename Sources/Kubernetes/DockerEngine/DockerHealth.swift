import Simulation
import Tree

/// A container's health, according to its health checks (`State.Health`).
package struct DockerHealth: Hashable, Sendable {
  package enum Status: String, Hashable, Sendable { case starting, healthy, unhealthy }

  /// The result of one check.
  package struct Check: Hashable, Sendable {
    package let start: Instant
    package let end: Instant
    /// The exit code, or -1 for a timeout.
    package let status: Int32
    package let output: String
  }

  package private(set) var status = Status.starting
  /// Failures in a row.
  package private(set) var failures = 0
  /// The last five checks.
  package private(set) var log: [Check] = []

  /// Records a check's result. `retries` consecutive failures make a container unhealthy, but
  /// failures do not count while it is still starting within the start period.
  mutating func record(_ check: Check, _ rule: DockerHealthCheck, startedAt: Instant) {
    log = log.suffix(4) + [check]
    if check.status == 0 {
      failures = 0
      status = .healthy
      return
    }
    if status == .starting, check.start - startedAt < rule.startPeriod { return }
    failures += 1
    if failures >= (rule.retries > 0 ? rule.retries : 3) { status = .unhealthy }
  }
}

extension DockerEngine {
  /// Resets a starting container's health, and schedules its first check.
  mutating func beginChecks(_ index: Int, at now: Instant, _ effects: inout [DockerEffect]) {
    guard let rule = containers[index].configuration.health, !rule.isNone else {
      containers[index].health = nil
      return
    }
    let health = DockerHealth()
    containers[index].health = health
    effects.append(
      .wake(
        .check(container: containers[index].id, startedAt: now),
        after: rule.nextInterval(health, at: now, startedAt: now)))
  }

  /// Records the result of a check and schedules the next one. `status` is -1 for a timeout.
  mutating func checked(
    _ id: String, _ status: Int32, _ output: String, since start: Instant, at now: Instant,
    _ effects: inout [DockerEffect]
  ) {
    guard let index = container(id), let rule = containers[index].configuration.health,
      let began = containers[index].startedAt, containers[index].health != nil
    else { return }
    let kept =
      output.utf8.count > 4096 ? String(output.unicodeScalars.prefix(4096)) + "..." : output
    let check = DockerHealth.Check(start: start, end: now, status: status, output: kept)
    let before = containers[index].health?.status
    containers[index].health?.record(check, rule, startedAt: began)
    if let health = containers[index].health, status != 0 || health.status != before {
      let name: String = containers[index].name
      effects.append(
        .record(.healthChecked(name, hasPassed: status == 0, status: "\(health.status)")))
    }
    let pause = rule.nextInterval(containers[index].health, at: now, startedAt: began)
    effects.append(.wake(.check(container: id, startedAt: began), after: pause))
  }
}

extension DockerHealthCheck {
  /// The time to the next check.
  func nextInterval(_ health: DockerHealth?, at now: Instant, startedAt: Instant) -> Milliseconds {
    let isStarting = health?.status == .starting && now - startedAt < startPeriod
    return isStarting ? startInterval : interval
  }
}
