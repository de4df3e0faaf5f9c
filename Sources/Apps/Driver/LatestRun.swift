import AppSupport
import CourseFormat
import DiskReading
import LessonContent
import Messages
import Platform

/// Finds the transcript that `play` and `grade` use when their argument is a lesson's name, `quiz`
/// or `exam`.
package enum LatestRun {
  private static let practiceKinds: [String] = ["quiz", "exam"]

  /// True unless the word is, or looks like, the path of a file.
  package static func isName(_ word: String) -> Bool {
    (try? FileStatus(of: word).isDirectory) != false && !word.contains("/") && !word.contains(".")
  }

  /// True if the name is a lesson of the course, `quiz` or `exam`.
  package static func knows(_ name: String, _ factory: SessionFactory) -> Bool {
    practiceKinds.contains(name) || (try? factory.loadedCourse().course.find(name)) != nil
  }

  package static func path(of name: String, learner: String?, _ factory: SessionFactory) throws
    -> String
  {
    let course: Course = try factory.loadedCourse().course
    guard knows(name, factory) else {
      let suggestion: String? = Spelling.nearest(to: name, among: course.present.map(\.id))
      let advice: Text =
        suggestion.map { Text("; did you mean \($0)?", "；你是想输入 \($0) 吗？") } ?? .none
      throw ExitError(
        path: name, Text("no such file or lesson" + advice.english, "没有这个文件或课程" + advice.chinese))
    }
    let id: String? = course.find(name)?.id
    let run: ProgressFiles.Attempt? =
      if let id { ProgressFiles.latestRun(of: id, in: course, learner: learner) } else {
        ProgressFiles(learner: learner).attempts(name, CLIMessages.language, isBrief: true).first
      }
    if let run { return run.path }
    let command: String =
      (["kubestep"] + (id.map { ["learn", $0] } ?? [name]) + factory.options(for: learner ?? ""))
      .map(shellWord).joined(separator: " ")
    throw ExitError(
      Text(
        "no run of \(id ?? name) is saved yet. To start one, run:\n  \(command)",
        "还没有 \(id ?? name) 的学习记录。要开始，请运行：\n  \(command)"))
  }
}
