/// The timing of one attempt. Times are in Unix seconds.
package struct AttemptClock: Hashable, Codable, Sendable {
  package var start: Int64
  package var lastInput: Int64
  /// An exam's time limit, as recorded; nil for other kinds of work.
  package var minutes: Int?
  /// The number of tasks or questions that were drawn, from which an assignment's time limit is
  /// computed.
  package var tasks: Int
  package var isFinished: Bool

  package init(
    start: Int64 = 0, lastInput: Int64 = 0, minutes: Int? = nil, tasks: Int = 0,
    isFinished: Bool = false
  ) {
    self.start = start
    self.lastInput = lastInput
    self.minutes = minutes
    self.tasks = tasks
    self.isFinished = isFinished
  }
}
