import FoundationEssentials
import Lessons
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

  /// Parses an assignment and checks it against the course.
  init(_ text: String, path: String, _ factory: SessionFactory) throws {
    do {
      try self.init(parsing: text) { time in
        let offset = { (seconds: Int64) in
          TimeZone.current.secondsFromGMT(for: Date(timeIntervalSince1970: Double(seconds)))
        }
        return offset(time.unixSeconds - Int64(offset(time.unixSeconds)))
      }
      let classroom = try factory.classroom()
      guard case .lesson(let name) = work else { return }
      guard let item = classroom.course.find(name), item.isPresent else {
        let known = classroom.course.present.map(\.id).joined(separator: ", ")
        throw LessonProblem("", workLine, "unknown lesson \(name); the lessons are \(known)")
      }
      work = .lesson(item.id)
    } catch let problem as LessonProblem {
      throw Leave(path: path, problem)
    }
  }
}

extension Leave {
  /// An error in an assignment file.
  init(path: String, _ problem: LessonProblem) {
    self.init(path: path, line: problem.line, Text(problem.message, problem.message))
  }
}
