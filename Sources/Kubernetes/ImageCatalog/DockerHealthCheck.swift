import Simulation
import Tree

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

  package var isNone: Bool { test.isEmpty || test.first == "NONE" }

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

extension DockerHealthCheck {
  /// This check with the settings of another that differ from the defaults.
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
