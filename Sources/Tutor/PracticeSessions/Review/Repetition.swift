/// A question's review interval, by SM-2 (P. A. Wozniak, "Optimization of learning", 1990, section
/// 3.2) in integer arithmetic.
package struct Repetition: Hashable, Sendable {
  /// The E-factor in hundredths: how much longer each interval is than the one before.
  package var easiness = 250
  /// The number of consecutive repetitions since the question was last forgotten.
  package var count = 0
  /// In days.
  package var interval = 0

  package init() {}

  /// Updates the interval from the quality of an answer, from 0 (forgotten) to 5 (perfect).
  package mutating func record(quality: Int) {
    let deficit = 5 - min(max(quality, 0), 5)
    guard deficit <= 2 else {
      // The answer was forgotten, so the intervals restart and the E-factor is unchanged.
      count = 1
      interval = 1
      return
    }
    count += 1
    switch count {
    case 1: interval = 1
    case 2: interval = 6
    // Round up to whole days, and limit the interval to ten years.
    default: interval = min(3_650, (interval * easiness + 99) / 100)
    }
    easiness = max(130, easiness + 10 - deficit * (8 + deficit * 2))
  }
}
