/// A fuzz target with its inputs: first the extreme ones, in order, then mutations.
struct FuzzKind {
  let name: String
  /// How many extreme inputs there are.
  let extremes: Int
  /// The input of a number, the same in every process.
  let input: (Int) -> String
  /// Tries it; gives back what is wrong with what came of it. A crash and a hang are seen from outside.
  let attempt: (String) -> String?

  /// Extreme inputs, and beyond them random ones by a mutator of their own.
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
