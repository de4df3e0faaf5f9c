import AppSupport
import ArgumentParser
import Assignments
import Classroom
import Driver
import Grades
import Messages
import Platform
import Submissions
import Terminal

/// `kubestep autograder ASSIGNMENT`.
struct AutograderCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "autograder",
    abstract: localized(
      "Build a Gradescope autograder for an assignment.", "为作业生成 Gradescope 自动评分包。"))

  @Argument(help: .localized("The assignment file.", "作业文件。")) var assignment: String?
  @Option(
    help: .localized(
      "Class roster, for standing accommodations and IDs that Gradescope does not have.",
      "班级名单，用于长期特殊安排，以及 Gradescope 中没有的学号。", valueName: "csv"))
  var roster: String?
  @Option(
    help: .localized(
      "Points for full credit (default: the assignment's total in Gradescope).",
      "满分对应的分数（默认为 Gradescope 中该作业的总分）。"))
  var points: Int?
  @Option(help: .localized("When students see their score.", "学生何时能看到分数。"))
  var visibility: GradescopeResults.Visibility = .afterPublished
  @Option(help: .localized("The zip file to write.", "要写入的 zip 文件。", valueName: "path"))
  var output: String = "autograder.zip"
  @Option(help: .language) var lang: String?
  @Option(help: .lessons) var lessons: String?
  /// Gradescope's folder, in which `run_autograder` grades one submission.
  @Option(name: .customLong("run"), help: .private) var root: String?
  @OptionGroup var encoding: EncodingOption

  func run() throws {
    if let root { return try GradescopeRun(root: root).writeResults() }
    _ = try Languages.chosen(lang)
    guard let assignment else { throw ExitError(Text("name an assignment file", "请指定作业文件")) }
    guard (1...10_000).contains(points ?? 1) else {
      throw ExitError(Text("--points takes 1 to 10000", "--points 应为 1 到 10000"))
    }
    let factory = SessionFactory(lessons: lessons)
    let text: String = try AssignmentFile.text(at: assignment)
    let file = try AssignmentFile(text, path: assignment, factory)
    _ = try ReportDestination(path: output, inputs: [assignment, roster].compactMap { $0 })
    let explicitRoster: Roster? = try roster.map { try Roster(file: $0) }
    explicitRoster?.warnAboutUnusedCells(path: roster ?? "")
    file.warnAboutEntries(path: assignment)
    let package = GradescopePackage(
      assignment: text, roster: explicitRoster?.text,
      classRoster: try ClassRoster(besideAssignment: assignment)?.roster.text,
      zone: file.zone.name ?? file.localDeadline.flatMap { _ in SystemTimeZone.localName },
      loaded: try factory.loadedCourse(),
      settings: GradescopeSettings(
        points: points, visibility: visibility, language: CLIMessages.language))
    try package.write(to: output)
    Output.write(
      localized(
        "Wrote \(output.inOneLine). Upload it on Gradescope's Configure Autograder page.\n",
        "已写入 \(output.inOneLine)。请在 Gradescope 的 Configure Autograder 页面上传。\n"))
  }
}

extension GradescopeResults.Visibility: ExpressibleByArgument {}
