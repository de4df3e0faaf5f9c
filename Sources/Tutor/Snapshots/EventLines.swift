import Cluster
import Messages
import Simulation

extension Snapshot {
  /// An event as one line of text, such as `#1234  2.0030s  kube-scheduler …`.
  package func line(for entry: JournalEntry) -> String {
    let number = world.journal.number(of: entry.id).map { $0 + 1 } ?? 0
    let time = clock(entry.at)
    let head =
      isAccessible
      ? Text("event \(number), at \(time): ", "事件 \(number)，\(time)：")[language]
      : "#\(number)  \(time)  "
    return head + familiarSentence(for: entry) + "\n"
  }

  /// Formats the simulated time since the start, in seconds with four decimals.
  package func clock(_ instant: Instant) -> String {
    let tenths = instant.microseconds / 100
    let fraction = String(tenths % 10_000 + 10_000).dropFirst()
    return "\(tenths / 10_000).\(fraction)"
      + (isAccessible ? Text(" seconds", " 秒")[language] : "s")
  }
}
