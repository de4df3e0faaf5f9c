import Resources

/// The options of `kubestep web`, which no request can change.
struct WebSettings: Sendable {
  let learner: String?
  let lessons: String?
  let assignments: String?
  let isHosted: Bool
  /// True if commands can read the start folder, as in a terminal.
  let readsDisk: Bool
  /// Nil leaves the choice to the browser.
  let language: Language?
}
