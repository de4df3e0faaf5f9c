import Console
import DiskReading
import Lessons
import Messages
import Platform
import Replay
import Simulation
import TranscriptFormat

/// Writes a session's transcript to zero or more files: the one in the learner's progress folder,
/// and the one that `--record` names. `Recorder` formats the records, and this class adds the clock
/// and the I/O.
package final class Recording {
  private var recorder: Recorder
  private var files: [TranscriptFile]
  private var stoppedFiles: [TranscriptFile] = []
  private let clock: SystemClock
  /// True when no line has been recorded since the session first began.
  package private(set) var isEmpty = true
  /// After `stop`, the file that holds the session up to that point.
  private(set) var stoppedPath: String?

  /// The disk files that the transcript includes, for the `transcript` command to list.
  package private(set) var diskFiles: RecordedFiles
  private(set) var deferredFiles = DeferredFiles()
  package var requests = RequestLog()
  package private(set) var inputCount: Int = 0
  /// The start and the last input, in Unix seconds.
  package let startDate: Int64
  private(set) var lastDate: Int64
  /// True if this build has recorded an input that no provisional points follow.
  private var endsWithInput: Bool = false
  /// The transcript's size in bytes.
  private var size: Int = 0

  /// False if the session has no transcript, or no longer adds to it.
  var isWritten: Bool { !files.isEmpty }

  /// The paths of the files that have the complete recording.
  package var paths: [String] { files.filter { $0.problem == nil }.map(\.path) }
  var failedFiles: [TranscriptFile] {
    (files + stoppedFiles).filter { $0.problem != nil }
  }
  /// Why a file lacks part of the recording.
  package var problem: Text? { failedFiles.first?.problem }
  /// The file that `--record` names.
  package var namedPath: String? { files.first(where: \.isNamed)?.path }
  /// False if the `--record` file is incomplete, or without one, the file in the state folder.
  package var isSaved: Bool {
    let all: [TranscriptFile] = files + stoppedFiles
    return (all.first(where: \.isNamed) ?? all.first)?.problem == nil
  }

  /// Starts recording a new session.
  package init(_ header: CastHeader, _ start: SessionStart, _ files: [TranscriptFile] = []) {
    clock = start.isTimed ? .boot : .monotonic
    let (recorder, lines) = Recorder.begin(header, start, at: clock.milliseconds)
    self.recorder = recorder
    self.files = files
    startDate = header.timestamp
    lastDate = header.timestamp
    diskFiles = RecordedFiles(start)
    write(lines)
    sync()
  }

  /// Continues recording a resumed session. The files must already contain `transcript`.
  init(continuing transcript: Transcript, _ session: any Session, _ files: [TranscriptFile]) {
    let isTimed = transcript.start?.isTimed ?? false
    clock = isTimed ? .boot : .monotonic
    recorder = Recorder(
      continuing: transcript, session, at: clock.milliseconds,
      elapsed: isTimed ? (SystemClock.unixTime - transcript.startDate) * 1_000 : 0)
    self.files = files
    startDate = transcript.startDate
    lastDate = transcript.lastDate
    isEmpty = transcript.lines.isEmpty
    diskFiles = RecordedFiles(transcript)
    requests = RequestLog(transcript)
    inputCount = transcript.lines.count
    size = transcript.resumeOffset
    endsWithInput = transcript.isFromThisEngine && transcript.claimedItems == nil
    sync()
  }

  private var now: Int64 { clock.milliseconds }

  private func write(_ lines: [String]) {
    guard !lines.isEmpty, !files.isEmpty else { return }
    let text = lines.map { $0 + "\n" }.joined()
    size += text.utf8.count
    for file in files { file.write(text) }
  }

  private func sync() { for file in files { file.sync() } }

  func output(_ text: String) { write(recorder.output(text, at: now)) }

  /// Notes that the session is waiting for a line, and returns its prompt.
  func prompt(_ session: inout any Session) -> String { recorder.beginPrompt(&session, at: now) }

  func extend(_ session: inout any Session, toMinutes limit: Int) {
    recorder.extend(&session, toMinutes: limit)
  }

  /// Starts the record of a typed line. `reading` is the interpreted answer, if the line is an
  /// answer in the learner's own words.
  func typed(_ line: String, as reading: String?, _ session: inout any Session) {
    lastDate = SystemClock.unixTime
    deferredFiles.budget.begin(used: isWritten ? size : 0)
    write(
      recorder.typed(
        line, &session, at: now, date: lastDate, request: requests.record(),
        reading: reading))
  }

  /// Saves an unclear answer that was not submitted. It is added to the record of the next line.
  func keep(words: String) { recorder.keep(words: words) }

  func question(_ text: String, typed line: String, reply: String, _ session: any Session) {
    write(recorder.question(text, typed: line, reply: reply, session, at: now))
  }

  /// Lists the files of the session's course with the recorded ones.
  func list(coursePaths: [String]) { diskFiles.coursePaths = coursePaths }

  func record(_ file: Admitted<ReadPolicy.Response>) {
    if stoppedPath == nil { diskFiles.add(paths: file.paths) }
    recorder.read(file.content.request, file.content.text, problem: file.content.problem)
  }

  /// Records a file's metadata, and keeps its content in memory.
  ///
  /// - Parameter isSecret: true if the command treats the file as a secret, whatever it looks like.
  func deferFile(_ admitted: Admitted<ReadPolicy.Response>, isSecret: Bool) -> DeferredFile {
    let path: String = admitted.content.request
    let text: String = admitted.content.text ?? ""
    let file: DeferredFile = deferredFiles.file(
      at: path, holding: text, isSecret: isSecret || Credentials.kind(of: text, at: [path]) != nil)
    if stoppedPath == nil { diskFiles.addCopy(of: path) }
    recorder.deferred(file)
    return file
  }

  /// Continues with the deferred files of a replay, whose own reads are already recorded.
  package func adopt(_ files: DeferredFiles) {
    deferredFiles = files
    _ = files.takeReads()
  }

  /// Records what programs have read from deferred files since the last line.
  func recordReads() -> [LineRecord.Read] {
    let reads: [LineRecord.Read] = deferredFiles.takeReads()
    if stoppedPath == nil { diskFiles.add(reads) }
    recorder.add(reads)
    return reads
  }

  func edited(_ text: String?, problem: String) { recorder.edited(text, problem: problem) }
  func interrupted(after rounds: Int) { recorder.interrupted(after: rounds) }
  func reached(_ state: Advance) { recorder.reached(state) }
  func abandoned() { recorder.abandoned() }

  func upgraded(to provenance: Provenance, isRestart: Bool) {
    write(recorder.upgraded(to: provenance, isRestart: isRestart, at: now))
  }

  /// Completes the line's record, and syncs it to disk before the next prompt.
  func finished(_ session: any Session) {
    if stoppedPath == nil { isEmpty = false }
    inputCount += 1
    endsWithInput = true
    write(recorder.finished(session, at: now))
    sync()
  }

  /// True if leaving now would leave an unsubmitted exam without recorded points.
  package func lacksProvisionalPoints(of session: any Session) -> Bool {
    endsWithInput && !files.isEmpty && session.mode == .exam && !session.isOver
  }

  /// Call this between inputs, whenever the learner leaves the session.
  package func addProvisionalPoints(of session: any Session) {
    guard lacksProvisionalPoints(of: session) else { return }
    endsWithInput = false
    write(recorder.provisional(session.asExam?.itemsAtTimeLimit ?? session.items, at: now))
    sync()
  }

  /// Ends the recording early, for `transcript off`. The rest of the session is not written.
  func stop() {
    end(status: 0)
    stoppedPath = paths.last ?? stoppedPath
    stoppedFiles += files
    files = []
  }

  func end(status: Int32) {
    write(recorder.end(status: status, at: now))
    sync()
    release()
  }

  package func release() { for file in files { file.release() } }

  /// Ends and unlocks the files until `reclaim`, so that they can be graded or continued elsewhere.
  package func suspend(status: Int32) {
    var copy: Recorder = recorder
    let ending: String = copy.end(status: status, at: now).map { $0 + "\n" }.joined()
    for file in files { file.suspend(ending: ending) }
  }

  /// False if another process has written to a suspended file.
  package var isUnchanged: Bool { files.allSatisfy(\.isUnchanged) }

  /// Returns false if another process has taken over a suspended file.
  package func reclaim() -> Bool { files.allSatisfy { $0.reclaim() } }
}

extension SessionStart {
  /// True for an assigned exam, whose clock runs while the program is closed or the machine sleeps.
  fileprivate var isTimed: Bool { kind == .exam && !assignment.isEmpty }
}
