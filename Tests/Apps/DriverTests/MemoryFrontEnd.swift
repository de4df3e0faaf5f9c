import AppSupport
import Cluster
import Console
import Driver
import Foundation
import LessonContent
import Lessons
import Messages
import Scoring
import TranscriptFormat

@testable import DiskReading

/// A front end with no terminal, disk or editor.
@MainActor
final class MemoryFrontEnd: FrontEnd {
  var isInteractive = false
  let columns = 80
  var isInterrupted = false
  var screen = ""
  var files: [String: String] = [:]
  var editor: (String) -> String = { $0 }
  /// The requests for the live view and for subcommands.
  var requests: [String] = []
  /// Called while a line is running.
  var onProgress: () -> Void = {}

  func takeInterrupt() -> Bool {
    defer { isInterrupted = false }
    return isInterrupted
  }

  func show(_ span: Lessons.Span) { screen += span.text }
  func error(for refusal: OpeningRefusal) -> any Error { ExitError(status: 2) }
  func willRun(_ line: String, in session: any Session) {}
  func report(progress: String) { onProgress() }
  func didRun(_ line: String, in session: any Session) {}
  func announce(_ notice: String) {}

  var fileSource: FileSource {
    FileSource(readsDisk: false) { [files] path in files[path].map { ($0, "") } }
  }

  func edit(_ edit: Edit, in drafts: EditorDrafts, _ language: Language) -> File? {
    (editor(edit.text), "")
  }

  func ask(_ pause: Pause, _ language: Language) -> Bool? { nil }

  func write(_ bytes: [UInt8], to path: String, _ language: Language) -> WriteFailure? {
    files[path] = String(decoding: bytes, as: UTF8.self)
    return nil
  }

  func setView(isOn: Bool, showing session: any Session) -> Int32 {
    requests.append(isOn ? "view" : "view off")
    return 0
  }

  func open(subcommand: String, _ arguments: [String], _ language: Language) {
    requests.append(([subcommand] + arguments).joined(separator: " "))
  }
}

enum Repository {
  static let root = (0..<4).reduce(URL(fileURLWithPath: #filePath)) { url, _ in
    url.deletingLastPathComponent()
  }.path

  static var factory: SessionFactory { SessionFactory(lessons: root + "/lessons") }

  /// The start of a short session of a kind.
  static func start(_ kind: SessionMode) throws -> SessionStart {
    let loaded = try factory.loadedCourse()
    var start = SessionStart(kind: kind, setup: ["world": WorldSetup.standard.tree])
    if kind == .lesson { start.setup = LoadedCourse.setup(try loaded.lesson("selectors")) }
    guard ![.sandbox, .lesson].contains(kind) else { return start }
    let practice = try loaded.practice(for: kind)
    let ids =
      switch kind {
      case .quiz: ["not-equal"]
      case .exam: practice.tasks.map(\.id)
      default: try practice.interviewQuestions().map(\.id)
      }
    start.setup = SessionFactory.setup(chosen: Array(ids.prefix(2)), isPaced: true)
    start.setup["marking"] = "follow-ups"
    return start
  }
}

extension SessionDriver<MemoryFrontEnd> {
  convenience init(_ session: any Session, _ start: SessionStart, _ files: [TranscriptFile] = []) {
    self.init(session, recording: Recording(CastHeader(), start, files), frontEnd: MemoryFrontEnd())
    _ = nextPrompt()
  }

  /// Returns what the input prints, followed by the next prompt.
  @discardableResult
  func type(_ input: Input) -> (output: String, prompt: String?) {
    frontEnd.screen = ""
    enter(input)
    let prompt = nextPrompt()?.text
    return (frontEnd.screen, prompt)
  }
}
