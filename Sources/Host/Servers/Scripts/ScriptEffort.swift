/// The step count of one run of a script, shared by all code that works for the run.
///
/// Texts grow without a statement more: `a += a` doubles one, and a list that holds another one twice is written out twice.
/// So what is written counts too.
final class ScriptEffort {
  private(set) var steps = 0
  static let most = 100_000
  /// Letters that are written, or parts that are gone over, for a step.
  private static let partsPerStep = 100
  static let mostParts = most * partsPerStep

  private var parts = 0

  var isSpent: Bool { steps >= Self.most }

  func step() { steps += 1 }

  /// The same where a value is written out part by part; false where nothing more may be written.
  func takeStep() -> Bool {
    if !isSpent { steps += 1 }
    return !isSpent
  }

  /// Letters or places of a value that are made or gone over.
  func spend(parts count: Int) {
    parts += min(count, Self.mostParts)
    steps += parts / Self.partsPerStep
    parts %= Self.partsPerStep
  }
}
