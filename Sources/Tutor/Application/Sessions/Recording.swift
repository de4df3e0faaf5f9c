import Console
import FoundationEssentials
import Glibc
import Terminal
import Transcripts

/// A session being recorded, to any number of files: the learner's own progress, the one that `--record` names, or none.
final class Recording {
  private var recorder: Recorder
  private var files: [TranscriptFile]
  private let clock: clockid_t
  /// True when no line has been recorded since the session first began.
  private(set) var isEmpty = true
  /// The file that holds the session as far as `stop`.
  private(set) var stoppedPath: String?

  private(set) var diskFiles: RecordedFiles = RecordedFiles()

  /// Where it is written.
  var paths: [String] { files.map(\.path) }

  /// A session that begins.
  init(_ header: CastHeader, _ start: SessionStart, _ files: [TranscriptFile] = []) {
    clock = start.isTimed ? CLOCK_BOOTTIME : CLOCK_MONOTONIC
    let (recorder, lines) = Recorder.begin(header, start, at: Self.milliseconds(clock))
    self.recorder = recorder
    self.files = files
    write(lines)
    sync()
  }

  /// A session that goes on, in files that hold it so far.
  init(continuing transcript: Transcript, _ session: any Session, _ files: [TranscriptFile]) {
    let isTimed = transcript.start?.isTimed ?? false
    clock = isTimed ? CLOCK_BOOTTIME : CLOCK_MONOTONIC
    recorder = Recorder(
      continuing: transcript, session, at: Self.milliseconds(clock),
      elapsed: isTimed ? (Self.date - transcript.startDate) * 1_000 : 0)
    self.files = files
    isEmpty = transcript.lines.isEmpty
    diskFiles = RecordedFiles(transcript)
    sync()
  }

  /// The time in Unix seconds.
  static var date: Int64 { milliseconds(CLOCK_REALTIME) / 1_000 }

  private var now: Int64 { Self.milliseconds(clock) }

  private static func milliseconds(_ clock: clockid_t) -> Int64 {
    var time = timespec()
    clock_gettime(clock, &time)
    return Int64(time.tv_sec) * 1000 + Int64(time.tv_nsec) / 1_000_000
  }

  private func write(_ lines: [String]) {
    guard !lines.isEmpty, !files.isEmpty else { return }
    let text = lines.map { $0 + "\n" }.joined()
    for file in files { file.write(text) }
  }

  private func sync() { for file in files { file.sync() } }

  func output(_ text: String) { write(recorder.output(text, at: now)) }

  /// The session asks for a line; gives back its prompt.
  func asks(_ session: inout any Session) -> String { recorder.asks(&session, at: now) }

  func typed(_ line: String, _ session: inout any Session) {
    write(recorder.typed(line, &session, at: now, date: Self.date))
  }

  func read(_ path: String, _ text: String?, problem: String) {
    if stoppedPath == nil { diskFiles.add(path, text) }
    recorder.read(path, text, problem: problem)
  }
  func edited(_ text: String?, problem: String) { recorder.edited(text, problem: problem) }
  func interrupted(after rounds: Int) { recorder.interrupted(after: rounds) }
  func abandoned() { recorder.abandoned() }

  func upgraded(to provenance: Provenance, isRestart: Bool) {
    write(recorder.upgraded(to: provenance, isRestart: isRestart, at: now))
  }

  /// The line is done; before the next is asked for, it is on the disk.
  func finished(_ session: any Session) {
    if stoppedPath == nil { isEmpty = false }
    write(recorder.finished(session, at: now))
    sync()
  }

  /// Ends it before the session does: what comes is written nowhere.
  func stop() {
    end(status: 0)
    stoppedPath = paths.last ?? stoppedPath
    files = []
  }

  func end(status: Int32) {
    write(recorder.end(status: status, at: now))
    sync()
    for file in files { file.release() }
  }
}

extension SessionStart {
  /// True for an assigned exam, whose clock runs while the program is closed or the machine sleeps.
  fileprivate var isTimed: Bool { kind == "exam" && !assignment.isEmpty }
}
