/// The hints that the current step has shown, and the notes that a hint replaces.
package struct HintState: Sendable {
  /// The ID of the hint that was shown last.
  package private(set) var last: String?
  /// The hints that `hint` passes over under the rules before 0.6.0.
  private var given: Set<String> = []
  /// The hints that appeared by themselves. Each does so once.
  private var unasked: Set<String> = []
  /// The console's notes about mistakes in the running line.
  private var mistakeNotes: [String] = []

  func wasGiven(_ id: String) -> Bool { given.contains(id) }

  func appearedUnasked(_ id: String) -> Bool { unasked.contains(id) }

  mutating func didShow(_ id: String) { last = id }

  mutating func didGive(_ id: String) { given.insert(id) }

  /// An unasked hint takes the place of the line's notes.
  mutating func didAppearUnasked(_ id: String) {
    given.insert(id)
    unasked.insert(id)
    dropNotes()
  }

  mutating func beginStep() { self = HintState(mistakeNotes: mistakeNotes) }

  /// After `reset`, the same mistake draws its hint again.
  mutating func restartStep() { unasked = [] }

  mutating func hold(notes: [String]) { mistakeNotes += notes }

  mutating func dropNotes() { mistakeNotes = [] }

  /// Returns the notes that no hint has replaced.
  mutating func takeNotes() -> [Span] {
    defer { dropNotes() }
    return mistakeNotes.map { Span(.error, $0 + "\n") }
  }

  init() {}

  private init(mistakeNotes: [String]) { self.mistakeNotes = mistakeNotes }
}
