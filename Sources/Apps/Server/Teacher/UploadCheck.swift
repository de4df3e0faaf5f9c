import AppSupport
import Classroom
import CourseFormat
import DiskReading
import Grades
import LessonContent
import Messages
import Platform
import Tree

/// Reads an uploaded zip and runs `check --quick` on it, in a process with limits on time and memory.
///
/// The worker writes `{"problem"}` if a lesson cannot be read, and otherwise `{"lessons"}` and then
/// a `{"failure"}` for each finding.
package struct UploadCheck {
  /// Half of a server's hard memory limit, so that a zip that passes cannot crash a server.
  private static let memory: Int = 512 << 20
  private static let limits = Limits(seconds: nil)
  private static let listedFailures: Int = 5

  /// The worker sends the lessons or a problem first, and then any failures.
  package enum Reply: Codable {
    case lessons([String])
    case problem(Text)
    case failure(String)
  }

  private(set) var lessons: [String] = []
  private(set) var warnings: [Text] = []

  /// The worker's side, before it runs the checks.
  package static func begin(zip path: String) throws {
    CurrentProcess.limitMemory(bytes: memory)
    limits.limitCPUTime()
    do {
      let loaded = try LoadedCourse(path)
      let ids: [String] = try loaded.course.present.map { try loaded.lesson($0.id).id }
      ChildProcess.reply(Reply.lessons(ids))
    } catch let error as ExitError {
      let place: String =
        (error.location.path ?? path) + (error.location.line.map { ":\($0)" } ?? "")
      let text: Text = error.text ?? .none
      ChildProcess.reply(
        Reply.problem(Text("\(place): \(text.english)", "\(place)：\(text.chinese)")))
      throw ExitError(status: 3)
    }
  }

  /// Throws a `TeacherDesk.Refusal` if the zip cannot be used.
  init(_ bytes: [UInt8], named name: String) throws {
    let folder: String = try FileSystem.makeTemporaryDirectory()
    defer { FileSystem.removeTree(folder) }
    try AtomicFile.write(bytes, to: folder + "/" + name)
    let worker = try ChildProcess([
      "check", "--quick", "--upload", "--lang=en", folder + "/" + name,
    ])
    var replies: [Reply] = []
    while worker.receive() {
      while let reply: Reply = worker.nextMessage() { replies.append(reply) }
    }
    let termination: Subprocess.Termination = worker.end(isKilled: false)
    func shown(_ text: String) -> String { text.replacing(folder + "/", with: "") }
    if case .problem(let problem)? = replies.first {
      throw TeacherDesk.Refusal(nil, shown(problem.english), shown(problem.chinese))
    }
    let seconds: Int = Self.limits.seconds
    guard case .lessons(let ids)? = replies.first,
      termination.signal == 0 || termination.exceededCPULimit
    else {
      throw TeacherDesk.Refusal(
        nil,
        "\(name) cannot be read within \(Self.memory >> 20) MiB of memory and \(seconds) seconds of CPU time. Run kubestep check on it for details.",
        "无法在 \(Self.memory >> 20) MiB 内存和 \(seconds) 秒 CPU 时间内读取 \(name)。请对它运行 kubestep check 查看详情。"
      )
    }
    lessons = ids
    if termination.exceededCPULimit {
      warnings.append(
        Text(
          "The check stopped after \(seconds) seconds of CPU time. Run kubestep check \(name) before you assign it.",
          "检查在用完 \(seconds) 秒 CPU 时间后中止。布置之前，请先运行 kubestep check \(name)。"))
    }
    let failures: [String] = replies.compactMap {
      if case .failure(let text) = $0 { shown(text) } else { nil }
    }
    warnings += failures.prefix(Self.listedFailures).map {
      let failure = String($0.inOneLine.prefix(400))
      return Text("kubestep check fails: " + failure, "kubestep check 未通过：" + failure)
    }
  }
}
