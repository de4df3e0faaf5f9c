import Simulation
import Tree

/// How a container is, by the checks that dockerd makes in it (`State.Health`).
package struct DockerHealth: Hashable, Sendable {
  package enum Status: String, Hashable, Sendable { case starting, healthy, unhealthy }

  /// The result of one check.
  package struct Check: Hashable, Sendable {
    package let start: Instant
    package let end: Instant
    /// -1 for one that took too long.
    package let status: Int32
    package let output: String
  }

  package private(set) var status = Status.starting
  /// Failures in a row.
  package private(set) var failures = 0
  /// The last five checks.
  package private(set) var log: [Check] = []

  /// Takes in what a check came to: so many failures in a row make a container unhealthy, but none while it may still start.
  mutating func take(_ check: Check, _ rule: DockerHealthCheck, startedAt: Instant) {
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
  /// Begins a container's life: its first check comes after a pause.
  mutating func beginChecks(_ place: Int, at now: Instant, _ effects: inout [DockerEffect]) {
    guard let rule = containers[place].configuration.health, !rule.isNone else {
      containers[place].health = nil
      return
    }
    let health = DockerHealth()
    containers[place].health = health
    effects.append(
      .wake(
        .check(container: containers[place].id, startedAt: now),
        after: rule.pause(health, at: now, startedAt: now)))
  }

  /// A check has ended, with -1 where its time was over; the next one follows after a pause.
  mutating func checked(
    _ id: String, _ status: Int32, _ output: String, since start: Instant, at now: Instant,
    _ effects: inout [DockerEffect]
  ) {
    guard let place = container(id), let rule = containers[place].configuration.health,
      let began = containers[place].startedAt, containers[place].health != nil
    else { return }
    let kept =
      output.utf8.count > 4096 ? String(output.unicodeScalars.prefix(4096)) + "..." : output
    let check = DockerHealth.Check(start: start, end: now, status: status, output: kept)
    let before = containers[place].health?.status
    containers[place].health?.take(check, rule, startedAt: began)
    if let health = containers[place].health, status != 0 || health.status != before {
      let name: String = containers[place].name
      effects.append(
        .record(.healthChecked(name, hasPassed: status == 0, status: "\(health.status)")))
    }
    let pause = rule.pause(containers[place].health, at: now, startedAt: began)
    effects.append(.wake(.check(container: id, startedAt: began), after: pause))
  }
}

extension DockerHealthCheck {
  /// The time to the next check.
  func pause(_ health: DockerHealth?, at now: Instant, startedAt: Instant) -> Milliseconds {
    let isStarting = health?.status == .starting && now - startedAt < startPeriod
    return isStarting ? startInterval : interval
  }
}
