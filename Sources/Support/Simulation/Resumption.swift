/// Thrown by a program that must wait for the response to a call.
public struct Suspended: Error { public init() {} }

/// The log of the responses that a program's calls have received.
///
/// A program is sequential code. To resume it, run it again from the start with this tape: a call
/// that has a response returns at once, and the first call without one throws `Suspended`. The
/// program's whole state is therefore a value.
public struct Tape<Call: Sendable, Answer: Sendable>: Sendable {
  /// The difference between two states of a tape.
  public struct Delta: Sendable {
    let keptCount: Int
    let forgottenCount: Int
    let appended: [Answer]
    let pending: Call?
  }

  public private(set) var answers = PagedArray<Answer>()
  /// The number of leading answers that have not changed since `rewind` or `takeDelta`.
  private var keptCount: Int = 0
  /// The call that the program waits for.
  public private(set) var pending: Call?
  /// The number of answers that this run has consumed.
  public private(set) var position = 0
  /// The number of answers that `forgetUsed` has discarded.
  public private(set) var forgottenCount: Int = 0

  public init() {}

  /// Resets the position. Call it before each run.
  public mutating func rewind() {
    position = 0
    keptCount = answers.count
    pending = nil
  }

  /// Returns the next recorded answer, or records the call as pending and suspends.
  public mutating func perform(_ call: Call) throws(Suspended) -> Answer {
    guard position < answers.count else {
      pending = call
      throw Suspended()
    }
    defer { position += 1 }
    return answers[position]
  }

  /// Performs a call that needs no waiting. Its answer is recorded, so later runs see the same one.
  public mutating func perform(at once: () -> Answer) -> Answer {
    if position == answers.count { answers.append(once()) }
    defer { position += 1 }
    return answers[position]
  }

  /// Discards the consumed answers, for a program that will resume from its own saved state
  /// instead.
  public mutating func forgetUsed() {
    forgottenCount += position
    replaceUsed(from: 0, with: nil)
  }

  /// The answer that the next call will get; nil if it is not recorded yet.
  public var next: Answer? { position < answers.count ? answers[position] : nil }

  /// Replaces the answers consumed since `start` with a single answer.
  public mutating func fold(from start: Int, into answer: Answer) {
    replaceUsed(from: start, with: answer)
  }

  private mutating func replaceUsed(from start: Int, with answer: Answer?) {
    let unused = Array(answers[position...])
    truncate(to: start)
    if let answer { answers.append(answer) }
    position = answers.count
    for answer in unused { answers.append(answer) }
  }

  private mutating func truncate(to count: Int) {
    if count == 0 { answers = PagedArray() }
    while answers.count > count { answers.removeLast() }
    keptCount = min(keptCount, count)
  }

  /// Returns the changes since `rewind` or the previous call.
  public mutating func takeDelta() -> Delta {
    defer { keptCount = answers.count }
    return Delta(
      keptCount: keptCount, forgottenCount: forgottenCount, appended: Array(answers[keptCount...]),
      pending: pending)
  }

  /// Repeats the changes that were made to a copy of this tape.
  public mutating func apply(_ delta: Delta) {
    truncate(to: delta.keptCount)
    for answer in delta.appended { answers.append(answer) }
    pending = delta.pending
    forgottenCount = delta.forgottenCount
  }

  /// Answers the pending call and consumes the answer, so that the current run can continue.
  public mutating func settle(_ answer: Answer) {
    resolve(answer)
    position += 1
  }

  /// True if this run has consumed any answer.
  public var hasUsed: Bool { position > 0 }

  /// Answers the pending call.
  public mutating func resolve(_ answer: Answer) {
    guard pending != nil else { return }
    answers.append(answer)
    pending = nil
  }
}
