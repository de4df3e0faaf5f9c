import AppSupport
import CourseFormat
import LessonContent
import Messages
import Platform
import Terminal

/// Locates and loads the course. It looks at `--lessons`, then `$KUBESTEP_LESSONS`, then beside or
/// above the binary.
package enum CourseFiles {
  /// The subcommands to suggest for an unknown lesson name.
  static let subcommandNames: [String] = [
    "learn", "web", "lessons", "progress", "sandbox", "worlds", "quiz", "review", "interview",
    "exam", "start",
    "play", "grade", "gradebook", "transcript", "autograder", "new", "preview", "check", "archive",
    "schema",
  ]

  package static func find(_ flag: String?) throws -> LessonFiles {
    try CourseFolder(folder(flag)).files
  }

  package static func folder(_ flag: String?) throws -> String {
    if let flag {
      try CourseDisk.validate(flag)
      guard CourseDisk.isFolder(flag) else {
        throw ExitError(path: flag, Text("no such folder", "没有这个目录"))
      }
      return flag
    }
    if let path = CurrentProcess.environment["KUBESTEP_LESSONS"], !path.isEmpty {
      try CourseDisk.validate(path)
      guard CourseDisk.isFolder(path) else {
        throw ExitError(
          path: path,
          Text("no such folder (set by KUBESTEP_LESSONS)", "没有这个目录（由 KUBESTEP_LESSONS 指定）"))
      }
      return path
    }
    if let path = CourseFolder.builtInPath { return path }
    throw ExitError(
      Text(
        "cannot find the built-in course; specify its folder with --lessons or KUBESTEP_LESSONS",
        "找不到内置课程；请用 --lessons 或 KUBESTEP_LESSONS 指定课程目录"))
  }

  package static func course(_ files: LessonFiles) throws -> Course {
    do throws(LessonProblem) { return try Course(files) } catch { throw ExitError(broken: error) }
  }

  package static func item(_ name: String, in course: Course) throws -> CourseItem {
    guard let item = course.find(name) else { throw unknown(lesson: name, course) }
    guard item.isPresent else {
      throw ExitError(
        Text(
          "lesson \(item.id) is not available yet (course.yaml does not set present: true)",
          "课程 \(item.id) 尚未推出（course.yaml 中未设置 present: true）"))
    }
    return item
  }

  static func lesson(_ name: String, _ course: Course, _ files: LessonFiles) throws -> Lesson {
    let item = try item(name, in: course)
    do throws(LessonProblem) { return try course.lesson(item, files) } catch {
      throw ExitError(broken: error)
    }
  }

  /// The error for an unknown lesson name. It may be a misspelled subcommand, because `learn` is
  /// the default subcommand.
  static func unknown(lesson name: String, _ course: Course) -> ExitError {
    let lessons = course.present.map(\.id)
    let near = Spelling.nearest(to: name, among: lessons + subcommandNames)
    let advice =
      near.map { localized("; did you mean \($0)?", "；你是想输入 \($0) 吗？") } ?? localized(".", "。")
    let list = lessons.joined(separator: localized(", ", "、"))
    return ExitError(
      Text(
        "unknown lesson \(name)\(advice) Available lessons: \(list)",
        "没有课程 \(name)\(advice)现有课程：\(list)"))
  }

  /// The glossary. Standalone lessons without one use that of the built-in course.
  static func glossary(_ files: LessonFiles) throws -> Glossary {
    guard files.has("glossary.yaml") else {
      return files.standaloneFolders.isEmpty ? .empty : builtInGlossary
    }
    do throws(LessonProblem) { return try Glossary(files) } catch { throw ExitError(broken: error) }
  }

  /// Read on first use, because parsing it would take a quarter of the time to open a lesson.
  package static let builtInGlossary = Glossary { builtInTerms }

  private static let builtInTerms: [Glossary.Term] = {
    guard let path = CourseFolder.builtInPath, let files = try? find(path) else { return [] }
    do throws(LessonProblem) { return try Glossary(files).terms } catch {
      Output.message("kubestep: \(error)\n")
      return []
    }
  }()
}

extension ExitError {
  /// An error in a course file.
  package init(broken problem: LessonProblem) {
    self.init(
      path: problem.file, line: problem.line, Text(problem.message, problem.message), status: 3)
  }
}
