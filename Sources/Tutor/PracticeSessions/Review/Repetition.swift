/// When a question is asked again: SM-2 (P. A. Wozniak, "Optimization of learning", 1990, section 3.2), in whole numbers.
package struct Repetition: Hashable, Sendable {
  /// The E-factor in hundredths: how much longer each interval is than the one before.
  package var easiness = 250
  /// Repetitions in a row that were remembered.
  package var count = 0
  /// In days.
  package var interval = 0

  package init() {}

  /// Takes in how well an answer was known, from 0 (not at all) to 5 (at once).
  package mutating func take(quality: Int) {
    let lack = 5 - min(max(quality, 0), 5)
    guard lack <= 2 else {
      // Forgotten: the intervals begin anew, and the E-factor stays.
      count = 1
      interval = 1
      return
    }
    count += 1
    switch count {
    case 1: interval = 1
    case 2: interval = 6
    // A part of a day is a whole one; ten years are enough.
    default: interval = min(3_650, (interval * easiness + 99) / 100)
    }
    easiness = max(130, easiness + 10 - lack * (8 + lack * 2))
  }
}
