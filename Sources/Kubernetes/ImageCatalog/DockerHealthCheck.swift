import Simulation
import Tree

/// The settings of a `HEALTHCHECK`, which dockerd runs periodically in a container.
package struct DockerHealthCheck: Hashable, Sendable {
  /// `CMD` and its arguments, `CMD-SHELL` and a shell line, or `NONE`.
  package var test: [String] = []
  /// As in dockerd, zero selects the default, so checks never run back to back.
  package var interval = Milliseconds.seconds(30) {
    didSet { if interval <= .zero { interval = .seconds(30) } }
  }
  package var timeout = Milliseconds.seconds(30) {
    didSet { if timeout <= .zero { timeout = .seconds(30) } }
  }
  package var startPeriod = Milliseconds.zero
  /// The interval during the start period, until the first successful check.
  package var startInterval = Milliseconds.seconds(5) {
    didSet { if startInterval <= .zero { startInterval = .seconds(5) } }
  }
  package var retries = 3

  package init(test: [String]) { self.test = test }

  package var isNone: Bool { test.isEmpty || test.first == "NONE" }

  /// The `Healthcheck` object of `docker inspect`. Durations are in nanoseconds, and defaults are
  /// omitted.
  var tree: Value {
    var tree: Value = ["Test": .array(test.map { .string($0) })]
    func set(_ name: String, _ time: Milliseconds, defaultTime: Milliseconds) {
      if time != defaultTime { tree[name] = .int(time.count &* 1_000_000) }
    }
    set("Interval", interval, defaultTime: .seconds(30))
    set("Timeout", timeout, defaultTime: .seconds(30))
    set("StartPeriod", startPeriod, defaultTime: .zero)
    set("StartInterval", startInterval, defaultTime: .seconds(5))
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

extension DockerHealthCheck {
  /// Returns this check with every non-default timing and retry setting of `other` applied.
  package func overriding(with other: DockerHealthCheck) -> DockerHealthCheck {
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
