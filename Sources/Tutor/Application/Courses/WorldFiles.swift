import Console
import LessonContent
import Resources
import Synchronization
import Typography

/// World files on disk.
enum WorldFiles {
  /// Reads a world file, or the world of a lesson's file, folder or zip.
  ///
  /// - Parameter isRecorded: true to name the other files that a transcript of this world holds.
  static func read(_ path: String, isRecorded: Bool) throws -> LessonStart {
    var (files, name): (LessonFiles, String)
    try CourseDisk.validate(path)
    if CourseFolder.isLesson(path) {
      let course = try CourseFolder(path)
      (files, name) = (course.files, (course.lesson ?? ".") + "/lesson.yaml")
    } else {
      let text: String = try text(at: path)
      let folder: String = Disk.folder(of: path)
      name = String(path.split(separator: "/").last ?? "")
      if name == "lesson.yaml", text.contains("steps") {
        return try read(folder.isEmpty ? "." : folder, isRecorded: isRecorded)
      }
      files = LessonFiles(folder: folder.isEmpty ? "." : folder)
      // The user named this one, so it can be a link.
      files.read = { [name, read = files.read] in $0 == name ? text : read($0) }
    }
    let sources = Mutex<Set<String>>([])
    files.read = { [name, plain = files] source in
      let text: String? = plain.read(source)
      if text != nil, source != name {
        sources.withLock { _ = $0.insert(plain.location(of: source)) }
      }
      return text
    }
    do throws(LessonProblem) {
      let world = try LessonStart(path: name, in: files)
      if isRecorded { announce(sources.withLock { $0.sorted() }) }
      return world
    } catch {
      let file: String =
        error.file == files.location(of: name) && !name.contains("/") ? path : error.file
      throw ExitError(
        status: 3,
        message: "kubestep: \(file): " + (error.line.map { "line \($0): " } ?? "") + error.message)
    }
  }

  private static func announce(_ paths: [String]) {
    guard !paths.isEmpty else { return }
    let names: String = TerminalSanitizer.line(paths.joined(separator: ", "))
    CLIMessages.warn(Text("read into the transcript: " + names, "已读取并写入会话记录：" + names))
  }

  private static func text(at path: String) throws -> String {
    do { return try Disk.text(at: path) } catch {
      let known: String = Worlds.all.map(\.name).joined(separator: localized(", ", "、"))
      throw ExitError(
        path: path,
        Text(
          "\(error.text.english); built-in worlds are \(known)",
          "\(error.text.chinese)；内置环境有：\(known)"))
    }
  }
}
