import Messages
import Platform

/// The options of `kubestep web`, which no request can change.
package struct WebSettings: Sendable {
  package let learner: String?
  package let lessons: String?
  package var assignments: String?
  package let isHosted: Bool
  /// True if commands can read the start folder, as in a terminal.
  package let readsDisk: Bool
  /// Nil leaves the choice to the browser.
  package let language: Language?
  /// The absolute path of the class that this user teaches.
  package var classFolder: String?
  /// The lesson that `kubestep preview` opens, as `ID@STEP`.
  package var preview: String?

  package init(
    learner: String?, lessons: String?, assignments: String? = nil, isHosted: Bool, readsDisk: Bool,
    language: Language?, classFolder: String? = nil, preview: String? = nil
  ) {
    self.learner = learner
    self.lessons = lessons
    self.assignments = assignments
    self.isHosted = isHosted
    self.readsDisk = readsDisk
    self.language = language
    self.classFolder = classFolder
    self.preview = preview
  }

  /// The name that the class's change log records.
  var teacher: String {
    let user: String? = CurrentProcess.environment["USER"] ?? CurrentProcess.environment["LOGNAME"]
    return (isHosted ? learner : nil) ?? user ?? learner ?? "teacher"
  }
}
