import AppSupport
import CourseFormat
import LessonContent
import Messages

/// A course in a folder or a zip. The folder can hold a `course.yaml`, a single lesson or scenario,
/// or several of those in subfolders.
package struct CourseFolder {
  package let files: LessonFiles
  /// The lesson's folder within the course, if the path named one lesson.
  package let lesson: String?

  /// The built-in course: beside the binary, above it, or where a system package puts it.
  package static let builtInPath: String? = sequence(
    first: Disk.binaryFolder, next: { Disk.folder(of: $0) }
  )
  .prefix(6).flatMap { [$0 + "/lessons", $0 + "/share/kubestep/lessons"] }
  .first { Disk.isRegularFile($0 + "/course.yaml") }

  package var isBuiltIn: Bool { Self.isBuiltIn(files.root) }

  package init(_ folder: String) throws {
    var folder = folder
    while folder.count > 1, folder.hasSuffix("/") { folder.removeLast() }
    try CourseDisk.validate(folder)
    var files = Self.files(in: folder)
    if files.has("course.yaml") {
      lesson = nil
    } else if !files.has("lesson.yaml") {
      files.standaloneFolders = Self.lessonFolders(in: folder)
      do throws(LessonProblem) {
        if files.standaloneFolders.isEmpty {
          try files.addScenarios()
        } else {
          files.warnAboutScenarios()
        }
      } catch { throw ExitError(broken: error) }
      guard !files.standaloneFolders.isEmpty else {
        throw ExitError(
          path: folder,
          Text(
            "no course.yaml, lesson.yaml, index.json or lesson folders found",
            "没有找到 course.yaml、lesson.yaml、index.json 或课程子目录"), status: 3)
      }
      lesson = files.scenarios["."]?.folder
    } else if let course = try Self.course(listing: folder) {
      files = course.files
      lesson = course.lesson
    } else {
      files.standaloneFolders = ["."]
      lesson = "."
    }
    self.files = files
  }

  /// A course whose files do not come directly from the disk, such as a snapshot.
  package init(_ files: LessonFiles, lesson: String?) {
    self.files = files
    self.lesson = lesson
  }

  /// The folder that a command-line argument names, directly or through a file in it; nil if the
  /// argument is a lesson ID. Never pass it anything from a transcript, which is untrusted.
  ///
  /// - Parameter lessons: the value of `--lessons`, with which a single word is an ID.
  package static func path(named argument: String, lessons: String?) throws -> String? {
    let isPath = argument.contains("/") || argument.hasPrefix(".")
    guard isPath || lessons == nil || argument.contains(".") else { return nil }
    if CourseDisk.zipPath(of: argument) != nil { return argument }
    if Disk.isRegularFile(argument), isPath || argument.contains(".") {
      let parents = sequence(first: Disk.folder(of: argument)) {
        $0.isEmpty || $0 == "/" ? nil : Disk.folder(of: $0)
      }
      if let folder = parents.map({ $0.isEmpty ? "." : $0 }).first(where: hasIndex) {
        return folder
      }
    } else if Disk.isFolder(argument),
      hasIndex(argument) || (try? CourseFolder(argument)) != nil
        || Disk.isRegularFile(argument + "/structure.json")
    {
      return argument
    }
    guard isPath else { return nil }
    throw ExitError(
      path: argument,
      Text(
        "not a lesson folder (no lesson.yaml or index.json found)",
        "不是课程目录（没有找到 lesson.yaml 或 index.json）"))
  }

  package static func isLesson(_ folder: String) -> Bool {
    let files = LessonFiles(folder: folder)
    return files.has("lesson.yaml") || ScenarioCourse.isScenario(files)
  }

  package static func hasIndex(_ folder: String) -> Bool {
    isLesson(folder) || Disk.isRegularFile(folder + "/course.yaml")
  }

  private static func lessonFolders(in folder: String) -> [String] {
    (CourseDisk.list(".", in: folder) ?? []).filter {
      !$0.hasPrefix(".") && CourseDisk.read($0 + "/lesson.yaml", in: folder) != nil
    }
  }

  private static func isBuiltIn(_ folder: String) -> Bool {
    builtInPath.map { Disk.realPath($0) == Disk.realPath(folder) } ?? false
  }

  private static func files(in folder: String) -> LessonFiles {
    var files = LessonFiles(folder: folder, isStrict: isBuiltIn(folder))
    files.languageTag = Languages.contentTag
    return files
  }

  /// The course in the parent folder, if its `course.yaml` includes this lesson.
  private static func course(listing folder: String) throws -> (files: LessonFiles, lesson: String)?
  {
    guard let path = CourseDisk.zipPath(of: folder) == nil ? Disk.realPath(folder) : folder,
      path != CourseDisk.zipPath(of: folder), let name = path.split(separator: "/").last
    else {
      return nil
    }
    let parent = files(in: Disk.folder(of: path))
    guard parent.has("course.yaml"),
      try CourseFiles.course(parent).present.contains(where: { $0.folder == name })
    else { return nil }
    return (parent, String(name))
  }
}
