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

/// A check that dockerd makes in a container again and again (`HEALTHCHECK`).
package struct DockerHealthCheck: Hashable, Sendable {
  /// `CMD` and words, `CMD-SHELL` and a line, or `NONE`.
  package var test: [String] = []
  /// 0 stands for the usual time, as for dockerd: a check never follows itself at once.
  package var interval = Milliseconds.seconds(30) {
    didSet { if interval <= .zero { interval = .seconds(30) } }
  }
  package var timeout = Milliseconds.seconds(30) {
    didSet { if timeout <= .zero { timeout = .seconds(30) } }
  }
  package var startPeriod = Milliseconds.zero
  /// The interval until it was well for the first time, within the start period.
  package var startInterval = Milliseconds.seconds(5) {
    didSet { if startInterval <= .zero { startInterval = .seconds(5) } }
  }
  package var retries = 3

  package init(test: [String]) { self.test = test }

  var isNone: Bool { test.isEmpty || test.first == "NONE" }

  /// The time to the next check.
  func pause(_ health: DockerHealth?, at now: Instant, startedAt: Instant) -> Milliseconds {
    let isStarting = health?.status == .starting && now - startedAt < startPeriod
    return isStarting ? startInterval : interval
  }

  var tree: Value {
    var tree: Value = ["Test": .array(test.map { .string($0) })]
    func set(_ name: String, _ time: Milliseconds, usual: Milliseconds) {
      if time != usual { tree[name] = .int(time.count &* 1_000_000) }
    }
    set("Interval", interval, usual: .seconds(30))
    set("Timeout", timeout, usual: .seconds(30))
    set("StartPeriod", startPeriod, usual: .zero)
    set("StartInterval", startInterval, usual: .seconds(5))
    if retries != 3 { tree["Retries"] = .int(Int64(retries)) }
    return tree
  }

  init?(tree: Value?) {
    guard let words = tree?["Test"]?.array?.compactMap(\.string) else { return nil }
    test = words
    func time(_ name: String) -> Milliseconds? {
      (tree?[name]?.int).map { Milliseconds($0 / 1_000_000) }
    }
    interval = time("Interval") ?? interval
    timeout = time("Timeout") ?? timeout
    startPeriod = time("StartPeriod") ?? startPeriod
    startInterval = time("StartInterval") ?? startInterval
    retries = (tree?["Retries"]?.int).map { Int(clamping: $0) } ?? retries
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
  /// This check with the settings of another that differ from the defaults.
  func overriding(with other: DockerHealthCheck) -> DockerHealthCheck {
    var result = self
    let defaults = DockerHealthCheck(test: [])
    for setting in [\Self.interval, \.timeout, \.startPeriod, \.startInterval]
    where other[keyPath: setting] != defaults[keyPath: setting] {
      result[keyPath: setting] = other[keyPath: setting]
    }
    if other.retries != defaults.retries { result.retries = other.retries }
    return result
  }
}
