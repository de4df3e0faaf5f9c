import AppSupport
import CourseFormat
import DiskReading
import Driver
import Grades
import LessonContent
import Messages
import Platform
import Tree

extension TeacherDesk {
  /// The course's lessons, and those that the teacher has put in the assignments folder.
  func lessons() throws -> [(id: String, name: Text)] {
    let uploaded: [String] = (Disk.list(path(of: "")) ?? []).filter { !$0.hasPrefix(".") }.flatMap {
      name -> [String] in
      if CourseFolder.isLesson(path(of: name)) { return [name] }
      guard CourseDisk.isFolder(path(of: name)) else { return [] }
      return ((try? LoadedCourse(path(of: name)))?.course.present ?? []).map {
        name + "/" + $0.folder
      }
    }
    return try course.loadedCourse().course.present.map { ($0.id, $0.title) }
      + uploaded.map { name in
        let label: String = Disk.isFolder(path(of: name)) ? name + "/" : name
        return ("./" + name, Text(label, label))
      }
  }

  /// Stores a zip beside the assignments, if all of its lessons can be read.
  func storeLessons(_ request: WebRequest, log: FileDescriptor) throws -> Value {
    let bytes: Bytes = try Upload(request).courseInUTF8()
    let fileName: String = try request.string("name")
    let name: String =
      Lesson.id(forName: String(fileName.dropLast(fileName.lowercased().hasSuffix(".zip") ? 4 : 0)))
      + ".zip"
    let digest: String = Self.digest(name + Base64.encoded(bytes))
    let check: UploadCheck =
      try checkedUpload.flatMap { $0.digest == digest ? $0.check : nil }
      ?? UploadCheck(bytes, named: name)
    checkedUpload = (digest, check)
    let ids: [String] = check.lessons
    let list: String = ids.prefix(20).joined(separator: ", ") + (ids.count > 20 ? ", …" : "")
    let summary = Text(
      "\(name) has \(Text(counting: ids.count, "lesson").english): \(list).",
      "\(name) 中有 \(ids.count) 课：\(list)。")
    let target: String = path(of: name)
    let old: Bytes? = try? Disk.contents(of: target)
    guard !request.isPreview else {
      let warning = Text(
        "It replaces the present \(name). Attempts that have begun keep their version.",
        "现有的 \(name) 将被替换。已开始的作答仍使用原来的版本。")
      return Self.preview(
        [summary], warnings: check.warnings + (old == nil ? [] : [warning]), grades: nil, request)
    }
    if let old { try AtomicFile.write(old, to: target + ".previous") }
    try write(bytes: bytes, to: target, assignment: "", summary, log, request)
    return ["problem": .null]
  }
}
