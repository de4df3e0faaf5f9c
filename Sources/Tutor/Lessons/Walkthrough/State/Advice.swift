/// Collects the competing messages that could follow one command. Only the most specific is
/// printed.
struct Advice: Sendable {
  /// From the least specific to the most.
  enum Rank: Comparable {
    /// A reminder of the expected input, or that time is stopped.
    case reminder
    /// The tutor command that an unknown command resembles.
    case spelling
    /// The author's hint for this mistake.
    case hint
    /// A placeholder from a command template that the learner typed literally.
    case placeholder
  }

  private var best: (rank: Rank, spans: [Span])?
  /// The simulator's notes about a mistake in the command.
  private var mistakes: [String] = []
  /// The simulator's notes about unsimulated features, including those that a hint has postponed.
  private var limitations: [String] = []

  mutating func offer(_ spans: [Span], as rank: Rank) {
    guard !spans.isEmpty, best.map({ $0.rank < rank }) ?? true else { return }
    best = (rank, spans)
  }

  mutating func hold(mistakes: [String], limitations: [String]) {
    self.mistakes += mistakes
    self.limitations += limitations
  }

  /// Returns the notes to print below the command's output, and the message, and clears them. A
  /// hint replaces the notes about a mistake, and postpones the other notes to the next command.
  mutating func take() -> (notes: [Span], message: [Span]) {
    let isExplained: Bool = best.map { $0.rank >= .hint } ?? false
    let notes: [String] = isExplained ? [] : mistakes + limitations
    let message: [Span] = best?.spans ?? []
    best = nil
    mistakes = []
    if !isExplained { limitations = [] }
    return (notes.map { Span(.error, $0 + "\n") }, message)
  }
}

extension Walkthrough {
  /// Captures the output of `speak` as a candidate for the advice, instead of printing it.
  mutating func advise(_ rank: Advice.Rank, _ speak: (inout Walkthrough) -> Void) {
    let start: Int = pendingSpans.count
    speak(&self)
    advice.offer(Array(pendingSpans[start...]), as: rank)
    pendingSpans.removeSubrange(start...)
  }

  /// Prints the collected advice.
  ///
  /// - Parameter end: the index of the first pending span after the command's output.
  mutating func giveAdvice(afterOutputAt end: Int) {
    let (notes, message): ([Span], [Span]) = advice.take()
    pendingSpans.insert(contentsOf: notes, at: end)
    pendingSpans += message
  }
}
