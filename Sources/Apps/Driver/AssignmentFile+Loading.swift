import AppSupport
import Assignments
import CourseFormat
import DiskReading
import LessonContent
import Messages

extension AssignmentFile {
  package static let maximumBytes: Int = 1 << 20

  /// Reads an assignment file's text.
  package static func text(at path: String) throws -> String {
    try TextFile.read(path, limit: maximumBytes)
  }

  /// Parses an assignment without looking at the course.
  ///
  /// - Parameter zone: by default, that of the file's folder.
  package init(_ text: String, path: String, zone: ClassTimeZone? = nil) throws {
    let zone: ClassTimeZone = try zone ?? ClassTimeZone(besideAssignment: path)
    do { try self.init(parsing: text, zone: zone) } catch {
      throw ExitError(path: path, error)
    }
  }

  /// Parses an assignment and finds its lesson or folder. If it names a folder, the
  /// factory switches to that folder.
  ///
  /// - Parameters:
  ///   - path: empty in a grading worker, which gets the folder as `--lessons`.
  ///   - isGrading: false for a student, whose time zone does not decide the deadline.
  package init(
    _ text: String, path: String, _ factory: SessionFactory, isGrading: Bool = true,
    zone: ClassTimeZone? = nil
  ) throws {
    try self.init(text, path: path, zone: zone)
    if isGrading, !path.isEmpty, let timeZoneWarning {
      CLIMessages.warn(path: path, timeZoneWarning)
    }
    guard case .lesson(let name) = work else {
      if let folder, factory.folder == nil { try use(folder: folder, path: path, factory) }
      _ = try factory.loadedCourse()
      return
    }
    work = .lesson(try lessonID(name, path: path, factory))
  }

  /// A warning if a deadline depends on this machine's time zone; otherwise nil.
  package var timeZoneWarning: Text? {
    localDeadline.map { time in
      let field: String = time == schedule.closes && time != schedule.due ? "closes" : "due"
      return Text(
        "\(field) has no UTC offset, so this machine's time zone applies; to make it the same everywhere, name the zone in \(ClassTimeZone.fileName), or write \(field): \(time.text)",
        "\(field) 没有写 UTC 偏移，因此按本机时区处理；要在所有机器上保持一致，请在 \(ClassTimeZone.fileName) 中写明时区，或写成 \(field): \(time.text)"
      )
    }
  }

  /// Resolves a path relative to the folder that contains the file at `path`.
  package static func resolve(_ name: String, relativeTo path: String) -> String {
    let base: String = Disk.folder(of: path)
    return name.hasPrefix("/") || base.isEmpty ? name : base + "/" + name
  }

  private func use(folder name: String, path: String, _ factory: SessionFactory) throws {
    let folder: String = Self.resolve(name, relativeTo: path)
    try CourseDisk.validate(folder)
    if CourseDisk.isFolder(folder) { return factory.folder = folder }
    throw ExitError(
      path: path, line: workLine,
      Text(
        "cannot find the folder \(name) relative to this file; put the folder there or pass it with --lessons",
        "找不到目录 \(name)（相对于此文件）；请把课程目录放到该位置，或用 --lessons 指定"))
  }

  /// Resolves the assignment's `lesson` field, which names a lesson of the course or a lesson
  /// folder, to an ID. For a folder, the factory switches to it.
  private func lessonID(_ name: String, path: String, _ factory: SessionFactory) throws -> String {
    let isPath = name.contains("/") || name.hasPrefix(".")
    let folder = Self.resolve(name, relativeTo: path)
    if !path.isEmpty { try CourseDisk.validate(folder) }
    let hasFolder = !path.isEmpty && CourseFolder.isLesson(folder)
    if !isPath, let item = try factory.loadedCourse().course.find(name), item.isPresent,
      item.id == name || !hasFolder
    {
      return item.id
    }
    if hasFolder { factory.folder = folder }
    let loaded = try factory.loadedCourse()
    if hasFolder || isPath || path.isEmpty, let id = loaded.namedLesson { return id }
    let known = loaded.course.present.map(\.id).joined(separator: localized(", ", "、"))
    let problem =
      isPath
      ? Text(
        "cannot find \(name)/lesson.yaml relative to this file; put the folder there or pass it with --lessons",
        "找不到 \(name)/lesson.yaml（相对于此文件）；请把课程目录放到该位置，或用 --lessons 指定")
      : Text(
        "unknown lesson \(name); the lessons are \(known); for another course, pass --lessons FOLDER",
        "没有课程 \(name)；现有课程：\(known)；其他课程请用 --lessons 指定目录")
    throw ExitError(path: path, line: workLine, problem)
  }
}

extension ExitError {
  /// An error in an assignment file.
  init(path: String, _ problem: LessonProblem) {
    self.init(path: path, line: problem.line, Text(problem.message, problem.message))
    field = problem.field
  }
}
