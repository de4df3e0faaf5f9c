/// The step count of one run of a script, shared by all code that works for the run.
///
/// The size of values is charged too, because few statements can produce huge values: `a += a`
/// doubles a string, and a list that contains another list twice prints it twice.
final class ScriptEffort {
  private(set) var steps = 0
  static let maximumSteps = 100_000
  /// The number of bytes or elements processed that count as one step.
  private static let partsPerStep = 100
  static let maximumParts = maximumSteps * partsPerStep

  static let maximumValueDepth: Int = 20

  private var parts = 0
  /// True once a value was nested too deeply to be formatted.
  private(set) var isTooDeep: Bool = false

  var isSpent: Bool { steps >= Self.maximumSteps }

  func step() { steps += 1 }

  /// Counts one step of formatting a value. Returns false once the limit is reached.
  func takeStep() -> Bool {
    if !isSpent { steps += 1 }
    return !isSpent
  }

  /// Returns false, and sets `isTooDeep`, at the limit.
  func enter(depth: Int) -> Bool {
    if depth >= Self.maximumValueDepth { isTooDeep = true }
    return !isTooDeep
  }

  /// Charges for creating or scanning `count` bytes or elements.
  func spend(parts count: Int) {
    parts += min(count, Self.maximumParts)
    steps += parts / Self.partsPerStep
    parts %= Self.partsPerStep
  }
}
