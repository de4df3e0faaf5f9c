/// The continuation of a Python script that sleeps. As the sleep unwinds, each enclosing statement
/// adds its remaining work to `rest`.
struct ScriptSuspension: Sendable {
  /// Unix time in microseconds.
  let until: Int64
  var rest: [ScriptStatement] = []
  /// The objects that only `rest` refers to.
  var roots: [ScriptValue] = []
  /// True inside `while True`.
  var isEndless: Bool = false
}

/// A callback of `setTimeout` or `setInterval`. Times are in microseconds.
struct ScriptTimer: Sendable {
  let id: Int64
  var due: Int64
  let interval: Int64?
  /// The function, and then its arguments.
  let call: [ScriptValue]
}

// Python's `time.sleep` and the timers of Node.js.
extension ScriptRun {
  /// Runs a call that is a whole statement. Only such a call can sleep, because no expression needs
  /// its result.
  mutating func run(call callee: ScriptValue, _ args: ScriptArguments) throws(ScriptStop) {
    if callee == .library("time.sleep"), canWait, expressionDepth == 0,
      let delay = microseconds(args[0], unit: 1_000_000)
    {
      throw .sleeping(ScriptSuspension(until: host.time.microseconds + delay))
    }
    let isScriptFunction: Bool = object(callee)?.code != nil
    if !isScriptFunction { expressionDepth += 1 }
    defer { if !isScriptFunction { expressionDepth -= 1 } }
    _ = try call(callee, args)
  }

  /// If `stop` is a sleep, lets `wrap` add the rest of an enclosing statement to it.
  func suspending(_ stop: ScriptStop, _ wrap: (inout ScriptSuspension) -> Void) -> ScriptStop {
    guard case .sleeping(var suspension) = stop else { return stop }
    wrap(&suspension)
    return .sleeping(suspension)
  }

  /// Calls a sleep or timer function. Returns nil if `name` is not one.
  mutating func timerLibrary(_ name: String, _ args: ScriptArguments) throws(ScriptStop)
    -> ScriptValue?
  {
    switch name {
    case "clearTimeout", "clearInterval":
      memory.timers.removeAll { .number($0.id) == args[0] }
      return .nothing
    case "setTimeout" where canWait, "setInterval" where canWait:
      try spend(parts: memory.timers.count)
      let delay: Int64 = microseconds(args[1], unit: 1_000) ?? 1_000
      memory.timerCount += 1
      memory.timers.append(
        ScriptTimer(
          id: memory.timerCount, due: host.time.microseconds + delay,
          interval: name == "setInterval" ? delay : nil,
          call: [args[0]] + args.values.dropFirst(2)))
      return .number(memory.timerCount)
    case "setInterval": throw .unsupported("timers that repeat")
    case "time.sleep", "setTimeout":
      host.report(
        ServerLimitations.interpreters["this delay", shownAs: "the delay of \(name) here"])
      if name == "time.sleep" { return .nothing }
      return try call(args[0], ScriptArguments(Array(args.values.dropFirst(2))))
    default: return nil
    }
  }

  /// Calls the timers that are due, in the order of their times and then of their creation.
  mutating func fireTimers() throws(ScriptStop) {
    let now: Int64 = host.time.microseconds
    while let index = memory.timers.indices.min(by: {
      memory.timers[$0].due < memory.timers[$1].due
    }
    ), memory.timers[index].due <= now {
      try spend(parts: memory.timers.count)
      var timer: ScriptTimer = memory.timers.remove(at: index)
      if let interval = timer.interval {
        timer.due = now + interval
        memory.timers.append(timer)
      }
      _ = try call(timer.call[0], ScriptArguments(Array(timer.call.dropFirst())))
    }
  }

  /// A delay between a millisecond and 30 years; nil for anything but a nonnegative number.
  private func microseconds(_ value: ScriptValue, unit: Double) -> Int64? {
    guard let number = Double(text(value)), number >= 0 else { return nil }
    return Int64(min(max(number * unit, 1_000), 1e15))
  }
}
