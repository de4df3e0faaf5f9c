import CourseFormat
import LessonContent
import Lessons
import Scoring
import Tree

/// The course and its lessons, read once.
package final class LoadedCourse {
  package let course: Course
  package let files: LessonFiles
  package let glossary: Glossary
  package let isBuiltIn: Bool
  /// The ID of the lesson, if the user named a lesson's folder instead of a course's.
  package let namedLesson: String?
  private var lessons: [String: Lesson] = [:]
  private var outlines: [String: Course.Outline] = [:]
  private var banks: [SessionMode?: Practice] = [:]
  /// The IDs of the questions and tasks that `validate` has accepted, by mode.
  private var validTemplates: [SessionMode: Set<String>] = [:]

  package convenience init(_ folder: String?) throws {
    try self.init(CourseFolder(CourseFiles.folder(folder)))
  }

  package init(_ location: CourseFolder) throws {
    files = location.files
    isBuiltIn = location.isBuiltIn
    course = try CourseFiles.course(files)
    namedLesson = course.items.first { $0.folder == location.lesson }?.id
    glossary = isBuiltIn ? CourseFiles.builtInGlossary : try CourseFiles.glossary(files)
  }

  /// The same course with its content in another language.
  package func translated(to tag: String?) throws -> LoadedCourse {
    guard tag != files.languageTag else { return self }
    var other: LessonFiles = files
    other.languageTag = tag
    return try LoadedCourse(CourseFolder(other, lesson: namedLesson.flatMap(course.find)?.folder))
  }

  /// The same course, whose worlds keep the files that are left out for these reasons.
  func keeping(_ reasons: [WorldFolder.Omission.Reason]) throws -> LoadedCourse {
    var other: LessonFiles = files
    other.folderFilter = { [files] folder, isBuild in
      let filter: WorldFolder.Filter? = files.folderFilter?(folder, isBuild)
      return { path in filter?(path).flatMap { reasons.contains($0) ? nil : $0 } }
    }
    return try LoadedCourse(CourseFolder(other, lesson: namedLesson.flatMap(course.find)?.folder))
  }

  /// The paths on disk of some content, relative to the course. A scenario's generated files are
  /// listed as its folder.
  package func storedPaths(of content: Content) -> [String] {
    let paths: [String] = content.paths.map { path in
      let folder: String = FolderTraversals.parent(of: path)
      let isGenerated: Bool =
        files.scenarios[folder] != nil
        && ["/lesson.yaml", "/en.md"].contains(where: path.hasSuffix)
      let names: [Substring] = (isGenerated ? folder : path).split(separator: "/").filter {
        $0 != "."
      }
      return names.joined(separator: "/")
    }
    return Set(paths).sorted()
  }

  /// Questions, tasks and interview, or only what `quiz`, `exam` or `interview` needs.
  package func practice(for mode: SessionMode? = nil) throws -> Practice {
    if let known = banks[nil] ?? banks[mode] { return known }
    let practice = try PracticeFiles.practice(files, for: mode)
    banks[mode] = practice
    return practice
  }

  /// Throws if a question or task cannot be decoded. Each takes milliseconds, so it is decoded only once.
  package func validate(_ template: Template, for mode: SessionMode) throws {
    if validTemplates[mode]?.contains(template.id) == true { return }
    _ = try PracticeFiles.reading { () throws(LessonProblem) -> Any in
      mode == .quiz ? try QuizQuestion(template, seed: 1) : try ExamTask(template, seed: 1)
    }
    validTemplates[mode, default: []].insert(template.id)
  }

  package func outline(of item: CourseItem) -> Course.Outline {
    if outlines[item.id] == nil { outlines[item.id] = course.outline(of: item) }
    return outlines[item.id] ?? ([], nil, nil, [], LessonSubjects())
  }

  package func lesson(_ name: String) throws -> Lesson {
    if let known = lessons[name] { return known }
    let lesson = try CourseFiles.lesson(name, course, files)
    lessons[name] = lesson
    return lesson
  }

  /// Starts a lesson.
  ///
  /// - Parameter earlier: results from another version of the lesson. The lesson starts at the
  ///   first step that they do not cover.
  package func begin(
    _ lesson: Lesson, seed: UInt64, _ settings: SessionSettings,
    after earlier: [ScoredItem] = []
  ) -> Walkthrough {
    let verdict: ScenarioVerdicts.Verdict? =
      settings.isHeadless
      ? nil : ScenarioVerdicts(loaded: self).verdict(of: lesson, mayRun: true)
    var walkthrough = Walkthrough(
      lesson, course: course, glossary: glossary, seed: seed, settings,
      dryRunVerdict: verdict?.text)
    if !earlier.isEmpty { walkthrough.resume(after: earlier) }
    return walkthrough
  }

  /// The setup that a recording stores for the start of a lesson.
  package static func setup(_ lesson: Lesson) -> Value {
    ["lesson": .string(lesson.id), "version": .string(String(lesson.version))]
  }

  /// The results that a recording's setup carries over from another version of the lesson.
  package static func earlier(in setup: Value) -> [ScoredItem] {
    (setup["earlier"]?.array ?? []).compactMap(ScoredItem.init)
  }
}
