import AppSupport
import Grades
import Messages
import Terminal

extension Gradebook {
  /// Writes the report, and returns the highest exit code of all files.
  ///
  /// - Parameter note: text that follows the report's first line.
  package func report(
    _ format: GradeFormat, isDetailed: Bool, note: String, fitsTerminal: Bool,
    to destination: ReportDestination
  ) throws -> Int32 {
    let language: Language = CLIMessages.language
    var tally = ClassTally()
    if assignment != nil { try read { row, _ in tally.add(row) } }
    var report = GradeReport(
      format, language: language, isDetailed: isDetailed, tally: assignment == nil ? nil : tally)
    let write = { (text: String) in
      try destination.write(fitsTerminal ? CLIMessages.fitted(text) : text)
    }
    var exitCode: Int32 = 0
    var learners: Set<String> = []
    // Held grades are listed on standard error, except for a text report, which shows them under
    // each grade, and the formats that programs read.
    let listsHeldGrades: Bool = [.csv, .csvExcel, .markdown, .html].contains(format)
    var held: [String] = []
    try write(report.opening)
    if !note.isEmpty { try destination.write(note) }
    try read { grade, _ in
      exitCode = max(exitCode, grade.exitStatus)
      if format == .gradescope, !grade.learner.isEmpty, learners.insert(grade.learner).inserted,
        learners.count == 2
      {
        GradeCollector.warn(
          grade.file,
          localized(
            "a second learner; a Gradescope report has one score, so grade each student separately",
            "出现了第二位学习者；Gradescope 报告只有一个总分，请为每位学生分别评分"))
      }
      if listsHeldGrades { held += grade.heldLines(in: language) }
      try write(report.entry(grade))
    }
    try write(report.closing)
    try destination.finish()
    if listsHeldGrades, format != .html, tally.held > 0 { Output.message(tally.headline[language]) }
    Output.message((held + severalFiles).map { $0 + "\n" }.joined())
    return exitCode
  }
}
