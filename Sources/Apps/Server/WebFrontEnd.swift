import AppSupport
import DiskReading
import Driver
import Lessons
import Messages
import Platform
import Web

import struct Cluster.Edit

/// The driver's front end for the tutor's page. Output goes to a log that the page fetches, and
/// files are the learner's uploads.
@MainActor
final class WebFrontEnd: FrontEnd {
  let isInteractive: Bool = true
  let isStateless: Bool = true
  var columns: Int = 80
  var log = SessionLog()
  var hasInterrupt: Bool = false
  /// Answers other requests while a line runs. It must not read the driver's session.
  var whileRunning: () -> Void = {}
  /// What the learner asked to open, as a subcommand with its arguments.
  var destination: (subcommand: String, arguments: [String])?
  private(set) var progress: String = ""

  /// Nil in an assigned exam on a class server, where the learner's own notes must be unavailable.
  private let files: FileStore?
  private let isHosted: Bool
  private let readsDisk: Bool
  private var limits: HostedLimits?

  init(_ settings: WebSettings, files: FileStore?) {
    self.files = files
    isHosted = settings.isHosted
    readsDisk = settings.readsDisk
  }

  var isLowPriority: Bool { isHosted && CPUShare.isExceeded }

  /// On a class server, Ctrl-C takes effect only after the current event, because an abandoned
  /// event would keep its thread running.
  var isInterrupted: Bool {
    whileRunning()
    return hasInterrupt && !isHosted
  }

  func takeInterrupt() -> Bool {
    whileRunning()
    defer { hasInterrupt = false }
    // Echo the key, as a terminal would.
    if hasInterrupt { log.add(Span(.note, "^C\n")) }
    return hasInterrupt
  }

  func show(_ span: Span) {
    limits?.printed += span.text.utf8.count
    log.add(span)
  }

  func error(for refusal: OpeningRefusal) -> any Error {
    switch refusal {
    case .assignmentOpenElsewhere, .openElsewhere: WebError.openElsewhere
    case .notSaved(let reason): WebError.notSaved(reason)
    case .missingQuestions:
      WebError(
        409, "This attempt needs questions that the course no longer has. It can still be graded.",
        "课程中已没有这次作答所用的题目，但仍可评分。")
    }
  }

  /// Shows a sentence that is not part of the transcript.
  func say(_ text: String, _ style: Span.Style = .note) {
    say(words: Message.Words(plain: text), style)
  }

  func say(words: Message.Words, _ style: Span.Style = .note) {
    var span = Span(style, words.plain)
    span.source = .endOfPassage(words.passage(style))
    log.add(span)
  }

  func willRun(_ line: String, in session: any Session) {
    if isHosted { limits = HostedLimits(session) }
  }

  func report(progress: String) { self.progress = progress }

  func exceededLimit(_ session: any Session, isRunning: Bool) -> Text? {
    limits?.exceeded(by: session, isRunning: isRunning)
  }

  func didRun(_ line: String, in session: any Session) {
    progress = ""
    if session.exit != 0 { log.markFailed() }
  }

  var fileSource: FileSource { FileSource(readsDisk: readsDisk, uploads: files?.read) }

  func announce(_ notice: String) { say(notice) }

  func edit(_ edit: Edit, in drafts: EditorDrafts, _ language: Language) -> File? { nil }
  func ask(_ pause: Pause, _ language: Language) -> Bool? { nil }

  func write(_ bytes: [UInt8], to path: String, _ language: Language) -> WriteFailure? {
    guard let store = files else { return .other(SystemError.permissionDenied.text) }
    guard !store.has(path) else { return .fileExists }
    do throws(WebError) { try store.put(path, bytes) } catch {
      // The reason goes into another sentence, so it loses its period.
      let sentence: Text = error.text
      return .other(Text(String(sentence.english.dropLast()), String(sentence.chinese.dropLast())))
    }
    say(Text("You can download \(path) under Files.", "可以在“文件”中下载 \(path)。")[language])
    return nil
  }

  func setView(isOn: Bool, showing session: any Session) -> Int32 {
    say(Text("The picture is always on this page.", "图示始终显示在本页面上。")[session.language])
    return 0
  }

  func open(subcommand: String, _ arguments: [String], _ language: Language) {
    destination = (subcommand, arguments)
  }
}
