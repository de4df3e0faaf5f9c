import Cluster
import Shell

/// A conversation at a prompt, line by line: the sandbox, a lesson, an exam.
///
/// A session is its inputs: the same lines, files, edits, interrupts, surroundings and times give the same output and
/// the same points in every process. That is what recordings, grades and resuming are made of.
package protocol Session: Sendable {
  /// The prompt text before the cursor.
  var prompt: String { get }
  /// True when `exit` leaves a machine rather than the session.
  var isElsewhere: Bool { get }
  /// True when the learner has gone back in time; `exit` returns to the present.
  var isLookingBack: Bool { get }
  /// The files that were finished since the last call, for whoever may write the disk.
  mutating func drainFiles() -> [(path: String, bytes: [UInt8])]
  /// True when the session is over.
  var isOver: Bool { get }
  /// The exit status of the last line.
  var exit: Int32 { get }
  var surroundings: Surroundings { get set }
  /// The scored items in order, with the points earned so far; a sandbox has none.
  var items: [ScoredItem] { get }
  /// True when the learner has done everything that the session asks for.
  var isComplete: Bool { get }
  /// True when all graded work is done, even if the last page is still open.
  var isFinished: Bool { get }
  /// The lesson step that the next input belongs to.
  var stepID: String? { get }
  /// Moves on to the step that a recorded input belongs to; false if it is over or unknown.
  mutating func skipAhead(to id: String) -> Bool
  /// The IDs of the scored steps whose solution has been shown.
  var viewedSolutions: [String] { get }
  /// True when a question is open and the line cannot be read as an answer to it.
  func wouldRejectAnswer(_ line: String) -> Bool
  /// The answer that the line would give to the open question; nil when it gives none.
  func answer(in line: String) -> [String]?
  /// True when the line is complete; false when a quote or here-document continues on the next line.
  func isWhole(_ line: String) -> Bool
  /// How many events have happened.
  var eventCount: Int { get }
  /// The number of `advance` rounds spent on the current line; it fixes the position of an interrupt.
  var rounds: Int { get }
  /// Says how long the session has lasted, in milliseconds, when it asks for a line and when it gets one: for what has a
  /// time limit.
  mutating func pass(to time: Int64)
  mutating func submit(_ line: String)
  mutating func advance(events limit: Int) -> Advance
  mutating func drain() -> [(isError: Bool, text: String)]
  /// Takes the notes on what is not simulated, which `drain` would otherwise include as errors.
  mutating func drainNotes() -> [String]
  mutating func supply(file path: String, _ text: String?, problem: String)
  /// Answers `wantsEdit`; nil without a problem where there is no editor.
  mutating func supply(edited text: String?, problem: String)
  mutating func interrupt()
  /// The line that Ctrl-C at an empty prompt stands for: it ends what would have kept the prompt on a real machine.
  var lineForInterrupt: String? { get }
  /// The completions at the end of a line, each with a short summary.
  mutating func completions(_ line: String, cursor: Int) -> [(text: String, summary: String)]
}

extension Session {
  package var isLookingBack: Bool { false }
  package var items: [ScoredItem] { [] }
  package mutating func drainNotes() -> [String] { [] }
  package var isComplete: Bool { true }
  package var isFinished: Bool { isComplete }
  package var stepID: String? { nil }
  package mutating func skipAhead(to id: String) -> Bool { true }
  package var viewedSolutions: [String] { [] }
  package func wouldRejectAnswer(_ line: String) -> Bool { false }
  package func answer(in line: String) -> [String]? { nil }
  package mutating func pass(to time: Int64) {}
  package var lineForInterrupt: String? { nil }
}

extension Console: Session {
  package var surroundings: Surroundings {
    get {
      var around = Surroundings(language: language, columns: columns)
      around.isTerminal = isTerminal
      around.isAccessible = isAccessible
      return around
    }
    set {
      language = newValue.language
      columns = newValue.columns
      isTerminal = newValue.isTerminal
      isAccessible = newValue.isAccessible
    }
  }

  package var prompt: String {
    let past = timeline.isInPast ? "@\(world.journal.count)" : ""
    let due = world.isSettled ? "" : "…"
    if let shell = shellPrompt { return timeline.isInPast ? past + " " + shell : shell }
    return visited.last.map { "root@\($0)\(past)\(due):\(folder(on: $0))# " }
      ?? "kubestep\(past)\(due)> "
  }

  /// The prompt of the program that waits for input; nil when no program does.
  package var shellPrompt: String? { world.reader.flatMap { world.process($0)?.inputPrompt } }

  /// The prompt of the shell or program that lines go to; nil at the learner's own machine.
  package var promptElsewhere: String? {
    shellPrompt ?? visited.last.map { "root@\($0):\(folder(on: $0))# " }
  }

  /// The working directory of an SSH session, as bash's prompt shows it.
  private func folder(on host: String) -> String {
    let folder: String = world.memory(at: .host(host)).folder
    return folder == "/root" || folder.hasPrefix("/root/") ? "~" + folder.dropFirst(5) : folder
  }

  package var isOver: Bool { false }

  package var lineForInterrupt: String? {
    let place = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    let jobs = world.memory(at: place).jobs
    let last = held.last { world.process($0)?.isRunning == true }
    return jobs.first { $0.pid == last }.map { "kill %\($0.number); wait %\($0.number)" }
  }

  package func isWhole(_ line: String) -> Bool {
    let words = line.split(separator: " ", maxSplits: 2).map(String.init)
    guard let first = words.first, Verbs.find(first, words) == nil else { return true }
    return Shell.isComplete(line)
  }
  package var isElsewhere: Bool {
    !visited.isEmpty || world.reader != nil || traceWalk.map { !$0.isOfLesson } ?? false
  }
  package var isLookingBack: Bool { isAtEvent && timeline.isInPast }
  package var eventCount: Int { world.journal.count }
  /// A fingerprint of what has been done to the world.
  package mutating func digest() -> String { timeline.digest() }
}

extension Timeline {
  /// The digest of the world here.
  package mutating func digest() -> String {
    var copy = world
    return copy.updatedDigest()
  }
}
