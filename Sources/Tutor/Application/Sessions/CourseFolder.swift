import Lessons
import Resources

/// A course on disk: a folder with `course.yaml`, a lesson's folder, or a parent of lesson folders.
struct CourseFolder {
  let files: LessonFiles
  /// The lesson's folder within the course, if the path named one lesson.
  let lesson: String?

  /// The built-in course: beside the binary, above it, or where a system package puts it.
  static let builtInPath: String? = sequence(
    first: Disk.binaryFolder, next: { Disk.folder(of: $0) }
  )
  .prefix(6).flatMap { [$0 + "/lessons", $0 + "/share/kubestep/lessons"] }
  .first { Disk.isRegularFile($0 + "/course.yaml") }

  var isBuiltIn: Bool { Self.isBuiltIn(files.root) }

  init(_ folder: String) throws {
    var folder = folder
    while folder.count > 1, folder.hasSuffix("/") { folder.removeLast() }
    var files = Self.files(in: folder)
    if files.has("course.yaml") {
      lesson = nil
    } else if !Self.isLesson(folder) {
      files.standaloneFolders = Self.lessonFolders(in: folder)
      guard !files.standaloneFolders.isEmpty else {
        throw ExitError(
          path: folder,
          Text(
            "no course.yaml, lesson.yaml or lesson folders found",
            "没有找到 course.yaml、lesson.yaml 或课程子目录"), status: 3)
      }
      lesson = nil
    } else if let course = try Self.course(listing: folder) {
      files = course.files
      lesson = course.lesson
    } else {
      files.standaloneFolders = ["."]
      lesson = "."
    }
    self.files = files
  }

  /// A course whose files come from somewhere else than the disk.
  init(
    _ root: String, lesson: String?, standalone: [String],
    read: @escaping @Sendable (String) -> String?
  ) {
    var files = LessonFiles(root: root, isStrict: false, read)
    files.standaloneFolders = standalone
    (self.files, self.lesson) = (files, lesson)
  }

  /// The folder that a command-line argument names, directly or by a file in it; nil for an ID.
  /// Never pass it anything from a transcript.
  ///
  /// - Parameter lessons: the value of `--lessons`, with which a single word is an ID.
  static func path(named argument: String, lessons: String?) throws -> String? {
    let isPath = argument.contains("/") || argument.hasPrefix(".")
    guard isPath || lessons == nil || argument.contains(".") else { return nil }
    if Disk.isRegularFile(argument), isPath || argument.contains(".") {
      let parents = sequence(first: Disk.folder(of: argument)) {
        $0.isEmpty || $0 == "/" ? nil : Disk.folder(of: $0)
      }
      if let folder = parents.map({ $0.isEmpty ? "." : $0 }).first(where: hasIndex) {
        return folder
      }
    } else if Disk.isFolder(argument), hasIndex(argument) || !lessonFolders(in: argument).isEmpty {
      return argument
    }
    guard isPath else { return nil }
    throw ExitError(
      path: argument,
      Text("not a lesson folder (no lesson.yaml found)", "不是课程目录（没有找到 lesson.yaml）"))
  }

  static func isLesson(_ folder: String) -> Bool { Disk.isRegularFile(folder + "/lesson.yaml") }

  static func hasIndex(_ folder: String) -> Bool {
    isLesson(folder) || Disk.isRegularFile(folder + "/course.yaml")
  }

  private static func lessonFolders(in folder: String) -> [String] {
    (Disk.list(folder) ?? []).filter { !$0.hasPrefix(".") && isLesson(folder + "/" + $0) }
  }

  private static func isBuiltIn(_ folder: String) -> Bool {
    builtInPath.map { Disk.realPath($0) == Disk.realPath(folder) } ?? false
  }

  private static func files(in folder: String) -> LessonFiles {
    var files = LessonFiles(root: folder, isStrict: isBuiltIn(folder)) { read($0, in: folder) }
    files.list = { $0 == "." || Disk.isInside(folder, $0) ? Disk.list(folder + "/" + $0) : nil }
    return files
  }

  /// The course's own files only: neither a path nor a symbolic link leads out of the folder.
  static func read(_ path: String, in folder: String) -> String? {
    Disk.isInside(folder, path) ? Disk.read(folder + "/" + path).text : nil
  }

  /// The course in the parent folder, if its `course.yaml` includes this lesson.
  private static func course(listing folder: String) throws -> (files: LessonFiles, lesson: String)?
  {
    guard let path = Disk.realPath(folder), let name = path.split(separator: "/").last else {
      return nil
    }
    let parent = files(in: Disk.folder(of: path))
    guard parent.has("course.yaml"),
      try CourseFiles.course(parent).present.contains(where: { $0.folder == name })
    else { return nil }
    return (parent, String(name))
  }
}
