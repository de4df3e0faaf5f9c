/// The steps of a lesson that a session takes, and their order. A replay or a resumed session may
/// take only some of them.
struct StepRoute: Sendable {
  /// Indexes into the lesson's steps, in order.
  private(set) var steps: [Int]
  /// True when the order is a transcript's rather than the lesson's.
  private(set) var isRecorded: Bool = false
  /// True if the route omits steps that were completed in another revision.
  private(set) var hasCarriedResults: Bool = false

  init(stepCount: Int) { steps = Array(0..<stepCount) }

  func step(after index: Int) -> Int? { steps.drop { $0 != index }.dropFirst().first }

  /// True if `target` is `index` or comes after it on the route.
  func leads(from index: Int, to target: Int) -> Bool {
    steps.drop { $0 != index }.contains(target)
  }

  mutating func follow(_ recorded: [Int]) {
    steps = recorded
    isRecorded = true
  }

  mutating func carryOver(leaving remaining: [Int]) {
    steps = remaining
    hasCarriedResults = true
  }
}
