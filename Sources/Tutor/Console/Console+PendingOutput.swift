import Cluster
import Narration
import Shell
import Simulation
import Timeline

// A lesson can pause a command at an event (an `EventPattern`). `running.paused` then holds its
// process and the number of output chunks already shown. A *visible change* is an effect that a
// learner would notice, such as a new pod.
extension Console {
  /// How far to look ahead: enough time and events for a response to reach its client.
  private static let responseTime = Milliseconds(20)
  private static let responseEvents: Int = 200

  /// What the paused program is about to print, before the next visible change or pause.
  /// The world does not advance.
  package func pendingOutput(before pause: EventPattern?) -> [(isError: Bool, text: String)] {
    guard case (.program(let pid), let taken)? = running.paused else { return [] }
    var copy: Timeline = timeline
    let latest: Instant = world.now + Self.responseTime
    var end: Int = taken
    // A throwaway log keeps this trial run out of the log that `kubestep check` audits.
    _ = CommandLog.record {
      for _ in 0..<Self.responseEvents {
        guard let entry = copy.run(atMost: 1)?.last, entry.at <= latest,
          pause?.matches(entry, copy.world) != true,
          ChangeReader(copy.world).changes(in: entry).isEmpty, let process = copy.world.process(pid)
        else { return }
        end = process.output.count
        if !process.isRunning { return }
      }
    }
    guard end > taken, let output = copy.world.process(pid)?.output else { return [] }
    return output[taken..<end].map { ($0.stream == .error, $0.text) }
  }
}
