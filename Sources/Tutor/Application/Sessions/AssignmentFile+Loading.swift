import Lessons
import Platform
import Resources
import Submissions
import Tree

extension AssignmentFile {
  /// Reads an assignment file's text.
  static func text(at path: String) throws -> String {
    guard let text = TextDecoding.decode(try Disk.bytes(path, limit: 64 << 10)) else {
      throw Leave(
        path: path, Text("not UTF-8, UTF-16 or GBK text", "不是 UTF-8、UTF-16 或 GBK 编码的文本"))
    }
    return text
  }

  /// Parses an assignment and checks it against the course. If it names a lesson folder, the
  /// factory switches to that folder.
  ///
  /// - Parameter path: empty in a grading worker, which gets the folder as `--lessons`.
  init(_ text: String, path: String, _ factory: SessionFactory) throws {
    do {
      try self.init(parsing: text) { time in
        let offset = SystemClock.utcOffset
        return offset(time.unixSeconds - Int64(offset(time.unixSeconds)))
      }
    } catch {
      throw Leave(path: path, error)
    }
    guard case .lesson(let name) = work else {
      _ = try factory.classroom()
      return
    }
    work = .lesson(try lessonID(name, path: path, factory))
  }

  private func lessonID(_ name: String, path: String, _ factory: SessionFactory) throws -> String {
    let isPath = name.contains("/") || name.hasPrefix(".")
    let base = Disk.folder(of: path)
    let folder = name.hasPrefix("/") || base.isEmpty ? name : base + "/" + name
    let hasFolder = !path.isEmpty && CourseFolder.isLesson(folder)
    if !isPath, let item = try factory.classroom().course.find(name), item.isPresent,
      item.id == name || !hasFolder
    {
      return item.id
    }
    if hasFolder { factory.folder = folder }
    let classroom = try factory.classroom()
    if hasFolder || isPath || path.isEmpty, let id = classroom.namedLesson { return id }
    let known = classroom.course.present.map(\.id).joined(separator: localized(", ", "、"))
    let problem =
      isPath
      ? Text(
        "cannot find \(name)/lesson.yaml relative to this file; put the folder there or pass it with --lessons",
        "找不到 \(name)/lesson.yaml（相对于此文件）；请把课程目录放到该位置，或用 --lessons 指定")
      : Text(
        "unknown lesson \(name); the lessons are \(known); for another course, pass --lessons FOLDER",
        "没有课程 \(name)；现有课程：\(known)；其他课程请用 --lessons 指定目录")
    throw Leave(path: path, line: workLine, problem)
  }
}

extension Leave {
  /// An error in an assignment file.
  init(path: String, _ problem: LessonProblem) {
    self.init(path: path, line: problem.line, Text(problem.message, problem.message))
  }
}
