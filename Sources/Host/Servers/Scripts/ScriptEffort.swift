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

  private var parts = 0

  var isSpent: Bool { steps >= Self.maximumSteps }

  func step() { steps += 1 }

  /// Counts one step of formatting a value. Returns false once the limit is reached.
  func takeStep() -> Bool {
    if !isSpent { steps += 1 }
    return !isSpent
  }

  /// Charges for creating or scanning `count` bytes or elements.
  func spend(parts count: Int) {
    parts += min(count, Self.maximumParts)
    steps += parts / Self.partsPerStep
    parts %= Self.partsPerStep
  }
}
