import AppSupport
import CourseFormat
import DiskReading
import Driver
import LessonContent
import Lessons
import Messages
import Platform
import Tree

/// Implements `kubestep preview`: reloads a course when its files change, and runs `kubestep check`
/// on the open lesson in a child process.
@MainActor
final class LessonPreview {
  private static let fileLimit: Int = 10_000

  private let folder: String
  private let sessions: WebSessions
  private let worlds = WorldCache()
  /// The path and `FileStatus.stamp` of each file at the last reload.
  private var stamps: [String] = []
  /// The number of reloads.
  private var version: Int = 0
  /// The session that the last reload began.
  private var latest: SessionKey?
  /// Why the saved files cannot be opened. The last good version stays open meanwhile.
  private var problem: String?
  private var check: (process: ChildProcess, lines: [String])?
  private var checked: (version: Int, lesson: String) = (0, "")
  private var findings: [String] = []
  private var hasPassed: Bool = false

  init(folder: String, _ sessions: WebSessions) {
    self.folder = folder
    self.sessions = sessions
  }

  /// `PreviewStatus` in `types/tutor.d.ts`.
  func status(for request: WebRequest) throws -> Value {
    guard case .lesson(let name) = try request.key() else { throw WebError.notFound }
    let id = String(name.prefix { $0 != "@" })
    if case let current = currentStamps, current != stamps {
      // Before the first reload, the page may have resumed an earlier preview.
      let session: (any Session)? =
        version == 0 ? nil : sessions.find(.lesson(name))?.driver.session
      let step: String = session?.asLesson?.stepID ?? String(name.dropFirst(id.count + 1))
      check.take()?.process.end(isKilled: true)
      stamps = current
      version += 1
      problem = nil
      latest = nil
      do {
        try reload(id, at: step, for: request)
        try walk(to: session?.asLesson?.lessonPosition, for: request)
      } catch {
        problem = ExitError(error).message
      }
    } else {
      try followCheck(of: id, request.language)
    }
    return [
      "version": .int(Int64(version)), "session": latest.map { .string($0.text) } ?? .null,
      "problem": problem.map(Value.string) ?? .null, "findings": .array(findings.map(Value.string)),
      "hasPassed": .bool(hasPassed), "isChecking": .bool(check != nil || checked != (version, id)),
    ]
  }

  private func reload(_ id: String, at step: String, for request: WebRequest) throws {
    let factory: SessionFactory = sessions.workspace.factory
    let location = try CourseFolder(folder)
    var files: LessonFiles = location.files
    files.cache = worlds
    let course = try LoadedCourse(CourseFolder(files, lesson: location.lesson))
    let lesson: Lesson = try course.lesson(course.course.find(id)?.id ?? course.namedLesson ?? id)
    // A renamed step keeps its position.
    let index: Int =
      lesson.index(of: step) ?? (try? factory.loadedCourse().lesson(id))?.index(of: step) ?? 0
    let key: SessionKey = .lesson(
      lesson.id + "@" + lesson.steps[min(index, lesson.steps.count - 1)].id)
    sessions.closeAll()
    factory.use(course)
    try sessions.start(key, PracticeChoice(), for: request)
    latest = key
  }

  /// Advances the reloaded walk step to the pause that the earlier version had reached. A renamed
  /// pause keeps its position.
  private func walk(to earlier: LessonPosition?, for request: WebRequest) throws {
    guard let earlier, earlier.step.kind == .walk, earlier.phase != .reading, let latest else {
      return
    }
    let session: WebSession = try sessions.open(latest, for: request)
    guard let pauses = session.driver.session.asLesson?.lessonPosition?.step.walkPauses,
      !pauses.isEmpty
    else { return }
    var target: Int = pauses.count
    if case .paused(let index) = earlier.phase {
      let id: String = earlier.step.walkPauses[index].id
      target = pauses.firstIndex { $0.id == id } ?? min(index, target - 1)
    }
    // Each pause needs at most two inputs: `skip` and Enter.
    for number in 0...2 * pauses.count {
      guard let current = session.driver.session.asLesson?.lessonPosition,
        current.step.id == earlier.step.id,
        current.phase != .over
      else { return }
      if case .paused(let index) = current.phase, index >= target { return }
      let input = WebInput(
        id: "preview\(number)", line: current.lineToMoveOn, position: session.position)
      _ = try session.receive(input)
    }
  }

  /// Starts the check if this version has had none, and collects its output without blocking.
  private func followCheck(of id: String, _ language: Language) throws {
    if checked != (version, id) {
      check.take()?.process.end(isKilled: true)
      checked = (version, id)
      let target: [String] =
        CourseFolder.isLesson(folder) ? ["--", folder] : ["--lessons=" + folder, "--", id]
      check = (
        try ChildProcess(
          ["check", "--lang=" + (Languages.contentTag ?? language.rawValue)] + target), []
      )
    }
    while let process = check?.process, process.output.poll(milliseconds: 0) {
      let isOpen: Bool = process.receive()
      while let line = process.nextLine() { check?.lines.append(line) }
      if isOpen { continue }
      let end: Subprocess.Termination = process.end(isKilled: false)
      hasPassed = end.signal == 0 && end.exitCode == 0
      findings = check.take()?.lines ?? []
    }
  }

  /// The stamps of the course's files, except transcripts and hidden files such as an editor's swap
  /// file.
  private var currentStamps: [String] {
    var stamps: [String] = []
    var pending: [String] = [CourseDisk.zipPath(of: folder) ?? folder]
    for _ in 0..<Self.fileLimit {
      guard let path = pending.popLast() else { break }
      if let names = Disk.list(path) {
        pending += names.filter { !$0.hasPrefix(".") && !$0.hasSuffix(".cast") }.map {
          path + "/" + $0
        }
      } else {
        stamps.append(path + ((try? FileStatus(of: path).stamp) ?? ""))
      }
    }
    return stamps
  }
}
