/// Thrown by a program that cannot go on until the world has answered it.
public struct Suspended: Error { public init() {} }

/// The answers that a program has had so far.
///
/// A program is straight-line code. To resume it, it is run again from its start over this log: calls that
/// are answered return at once, and the first that is not suspends it. So its whole state is a value.
public struct Tape<Call: Sendable, Answer: Sendable>: Sendable {
  /// The difference between two states of a tape.
  public struct Delta: Sendable {
    let keptCount: Int
    let appended: [Answer]
    let pending: Call?
  }

  public private(set) var answers = PagedArray<Answer>()
  /// The number of leading answers that have not changed since `rewind` or `takeDelta`.
  private var keptCount: Int = 0
  /// The call that the program waits for.
  public private(set) var pending: Call?
  /// How many answers this run has used.
  public private(set) var position = 0

  public init() {}

  /// To be called before each run.
  public mutating func rewind() {
    position = 0
    keptCount = answers.count
    pending = nil
  }

  public mutating func perform(_ call: Call) throws(Suspended) -> Answer {
    guard position < answers.count else {
      pending = call
      throw Suspended()
    }
    defer { position += 1 }
    return answers[position]
  }

  /// A call that the world can answer on the spot; the answer is kept, so that a later run sees the same.
  public mutating func perform(at once: () -> Answer) -> Answer {
    if position == answers.count { answers.append(once()) }
    defer { position += 1 }
    return answers[position]
  }

  /// Drops the answers that this run has used: the program will go on from a state of its own instead.
  public mutating func forgetUsed() {
    replaceUsed(from: 0, with: nil)
  }

  /// The answer that the next call gets; nil where it has none yet.
  public var next: Answer? { position < answers.count ? answers[position] : nil }

  /// Lets one answer stand for all that this run has used since a position.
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
    return Delta(keptCount: keptCount, appended: Array(answers[keptCount...]), pending: pending)
  }

  /// Repeats the changes that were made to a copy of this tape.
  public mutating func apply(_ delta: Delta) {
    truncate(to: delta.keptCount)
    for answer in delta.appended { answers.append(answer) }
    pending = delta.pending
  }

  /// Answers the pending call within the run that made it, which then goes on.
  public mutating func settle(_ answer: Answer) {
    resolve(answer)
    position += 1
  }

  /// True when this run has used any answer.
  public var hasUsed: Bool { position > 0 }

  /// Answers the pending call.
  public mutating func resolve(_ answer: Answer) {
    guard pending != nil else { return }
    answers.append(answer)
    pending = nil
  }
}
