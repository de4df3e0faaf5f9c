import Messages
import Platform

/// The options of `kubestep web`, which no request can change.
struct WebSettings: Sendable {
  let learner: String?
  let lessons: String?
  var assignments: String?
  let isHosted: Bool
  /// True if commands can read the start folder, as in a terminal.
  let readsDisk: Bool
  /// Nil leaves the choice to the browser.
  let language: Language?
  /// The absolute path of the class that this user teaches.
  var classFolder: String?
  /// The lesson that `kubestep preview` opens, as `ID@STEP`.
  var preview: String?

  /// The name that the class's change log records.
  var teacher: String {
    let user: String? = CurrentProcess.environment["USER"] ?? CurrentProcess.environment["LOGNAME"]
    return (isHosted ? learner : nil) ?? user ?? learner ?? "teacher"
  }
}
