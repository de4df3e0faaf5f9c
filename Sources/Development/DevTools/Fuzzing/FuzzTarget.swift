/// A fuzz target with its numbered inputs: first the extreme ones, in order, then random ones.
struct FuzzTarget {
  let name: String
  /// How many extreme inputs there are.
  let extremes: Int
  /// Generates the input with a number. It is deterministic, so every process gets the same input.
  let input: (Int) -> String
  /// Runs an input and returns the problem, if any. The supervisor detects crashes and hangs.
  let attempt: (String) -> String?

  /// - Parameters:
  ///   - extreme: generates the inputs numbered below `extremes`.
  ///   - random: generates each later input, from a mutator that is seeded with its number.
  ///   - seeds: the valid inputs that the mutator starts from.
  init(
    _ name: String, extremes: Int, seed: UInt64, extreme: @escaping (Int) -> String,
    random: @escaping (inout Mutator) -> String, seeds: [String],
    attempt: @escaping (String) -> String?
  ) {
    self.name = name
    self.extremes = extremes
    self.attempt = attempt
    input = { number in
      if number < extremes { return extreme(number) }
      var mutator = Mutator(seeds: seeds, seed: seed &+ UInt64(number))
      return random(&mutator)
    }
  }
}
