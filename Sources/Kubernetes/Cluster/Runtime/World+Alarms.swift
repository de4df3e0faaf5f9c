import Servers
import Simulation

// Timers of Python and Node.js scripts. As with the shell's `sleep`, only a first, short wait
// delays the prompt.
extension World {
  /// True if a script will soon continue, and can be expected to end or to start listening.
  var hasScriptAhead: Bool {
    runtime.servers.contains { _, servers in
      servers.contains { server in
        guard let time = server.wakeTime, !server.isFrozen else { return false }
        return server.server.alarm?.isPeriodic == false && time - now <= .seconds(600)
      }
    }
  }

  mutating func scheduleAlarms(at place: Place, cause: EventID) {
    for (index, server) in servers(at: place).enumerated() where server.wakeTime == nil {
      guard let alarm = server.server.alarm else { continue }
      // A paused script checks again each second.
      let delay: Int64 = server.isFrozen ? 1_000_000 : max(0, alarm.time - now.unixMicroseconds)
      let time: Instant = now.after(microseconds: delay)
      runtime.servers[place]?[index].wakeTime = time
      schedule(
        .wake(.container(place), .alarm), afterMicroseconds: delay, cause: cause,
        background: !alarm.isFirst || alarm.isPeriodic || server.isFrozen || delay > 10_000_000)
    }
  }

  mutating func fireAlarms(at place: Place, cause: EventID) {
    // The event may belong to an earlier run of the container.
    while let index = servers(at: place).firstIndex(where: { $0.wakeTime.map { $0 <= now } == true }
    ) {
      runtime.servers[place]?[index].wakeTime = nil
      let server: RunningServer = servers(at: place)[index]
      if server.isFrozen { continue }
      ServerRunner.wake(server: index, at: place, cause: cause, &self) { lines, world in
        if let pid = server.process {
          world.appendOutput(lines, of: pid)
        } else {
          world.log(lines, at: place)
        }
      }
    }
    scheduleAlarms(at: place, cause: cause)
  }
}
