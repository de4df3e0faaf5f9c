import Messages

/// A polling loop that has done much work and may or may not end.
package struct LongWait: Sendable {
  /// The start of the loop's source text.
  package let loop: String
  /// The simulated time since the loop began to poll.
  let seconds: Int64
  /// True if the loop runs inside a pipe or another program, such as `kubectl exec`.
  package let isNested: Bool

  package var duration: Text {
    if seconds < 120 {
      return Text("\(seconds) simulated second\(seconds == 1 ? "" : "s")", "\(seconds) 秒模拟时间")
    }
    return Text("\(seconds / 60) simulated minutes", "\(seconds / 60) 分钟模拟时间")
  }
}
