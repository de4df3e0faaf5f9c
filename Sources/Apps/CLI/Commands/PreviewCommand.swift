import AppSupport
import ArgumentParser
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Scoring
import TranscriptFormat

/// `kubestep preview FOLDER`: runs `kubestep web` on one lesson, and reloads it when its files
/// change.
struct PreviewCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "preview",
    abstract: localized("Show a lesson in your browser while you edit it.", "一边编辑课程，一边在浏览器中预览。"),
    discussion: localized(
      "After each save, the page restarts the current step and shows the findings of kubestep check. Your own progress is unchanged.",
      "每次保存后，页面会重新开始当前步骤，并显示 kubestep check 的结果。你自己的学习进度不受影响。"))

  @Argument(help: .localized("The folder or zip of a lesson or a course.", "课程的目录或 zip 文件。"))
  var folder: String
  @Option(help: .localized("The step to open (an ID or a number).", "要打开的步骤（ID 或编号）。"))
  var step: String?
  @OptionGroup var server: WebServerOptions

  mutating func run() throws {
    let folder: String = try CourseFolder.path(named: folder, lessons: nil) ?? folder
    let course = try LoadedCourse(folder)
    var name: String = course.namedLesson ?? course.course.present.first?.id ?? ""
    // The page reports a lesson that cannot be read.
    if let lesson = try? course.lesson(name) {
      var start = SessionStart(kind: .lesson)
      start.settings.isInteractive = true
      try start.begin(at: step ?? "1", of: lesson)
      name += "@" + (start.firstStep ?? "")
    }
    var web: WebCommand = try .parse([])
    web.options = server
    web.lessons = folder
    web.options.learner = server.learner ?? "preview"
    try MainActor.assumeIsolated { [web, name] in try web.start(previewing: name) }
  }
}
