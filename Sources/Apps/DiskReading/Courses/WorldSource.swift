import AppSupport
import Console
import CourseFormat
import LessonContent
import Messages
import Platform

/// The file that `--world` names: a world file, or a lesson's file, folder or zip.
struct WorldSource {
  /// The folder that the world can read.
  private(set) var files: LessonFiles
  /// The path of the world's definition in `files`.
  let name: String
  /// The path as the user gave it.
  let path: String

  init(_ path: String) throws {
    try CourseDisk.validate(path)
    if CourseFolder.isLesson(path) {
      let course = try CourseFolder(path)
      files = course.files
      name = (course.lesson ?? ".") + "/lesson.yaml"
      self.path = path
      return
    }
    let text: String = try Self.text(at: path)
    let folder: String = FolderTraversals.parent(of: path)
    let name = String(path.split(separator: "/").last ?? "")
    if name == "lesson.yaml", text.contains("steps") {
      self = try WorldSource(folder)
      return
    }
    files = LessonFiles(folder: folder)
    self.name = name
    self.path = path
    // The user named this file explicitly, so it is read even if it is a link out of its folder.
    files.read = { [read = files.read] in $0 == name ? text : read($0) }
  }

  /// The path of the world's definition, for messages. For a scenario, this is its folder.
  var location: String {
    let isWorldFile: Bool = !name.contains("/")
    return isWorldFile || !files.scenarios.isEmpty ? path : files.location(of: name)
  }

  /// - Parameter onRead: called with the location and the text of each other file that the world reads.
  func world(onRead: @escaping @Sendable (String, String) -> Void) throws -> LessonStart {
    var observed: LessonFiles = files
    observed.read = { [files, name] source in
      let text: String? = files.read(source)
      if let text, source != name { onRead(files.location(of: source), text) }
      return text
    }
    do throws(LessonProblem) { return try LessonStart(path: name, in: observed) } catch {
      let file: String =
        error.file == files.location(of: name) && !name.contains("/") ? path : error.file
      throw ExitError(
        status: 3,
        message: "kubestep: \(file): " + (error.line.map { "line \($0): " } ?? "") + error.message)
    }
  }

  private static func text(at path: String) throws -> String {
    do {
      return TextFile.converted(try Disk.contents(of: path), at: path, declared: .declared).text
    } catch {
      let known: String = Worlds.all.map(\.name).joined(separator: localized(", ", "、"))
      throw ExitError(
        path: path,
        Text(
          "\(error.text.english); built-in worlds are \(known)",
          "\(error.text.chinese)；内置环境有：\(known)"))
    }
  }
}
