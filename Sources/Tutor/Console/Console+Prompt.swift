import Cluster
import Narration
import Scoring
import Shell
import Timeline

extension Console {
  /// The subset of `settings` that all session types share: language and terminal.
  package var sessionSettings: SessionSettings {
    get {
      var shared = SessionSettings(language: language, columns: settings.columns)
      shared.isTerminal = settings.isTerminal
      shared.isAccessible = settings.isAccessible
      return shared
    }
    set {
      language = newValue.language
      settings.columns = newValue.columns
      settings.isTerminal = newValue.isTerminal
      settings.isAccessible = newValue.isAccessible
    }
  }

  /// The prompt text. It includes `@N` at a past event N, and `…` while the cluster is unsettled.
  package var prompt: String {
    let past = timeline.isInPast ? "@\(world.journal.count)" : ""
    let due = world.isSettled ? "" : "…"
    if let shell = shellPrompt { return timeline.isInPast ? past + " " + shell : shell }
    let sshPrompt: String? = sshHosts.last.map { "root@\($0)\(past)\(due):\(folder(on: $0))# " }
    return (isLookingBack ? pastMarker : "") + (sshPrompt ?? "kubestep\(past)\(due)> ")
  }

  package var pastMarker: String { language == .english ? "(past) " : "（过去）" }

  /// The prompt of the program that waits for input; nil when no program does.
  package var shellPrompt: String? { world.reader.flatMap { world.process($0)?.inputPrompt } }

  /// The prompt of the interactive program or SSH session that gets input. Nil on the workstation.
  package var promptElsewhere: String? {
    shellPrompt ?? sshHosts.last.map { "root@\($0):\(folder(on: $0))# " }
  }

  /// Identifies the machine and nested shell that get input, with the machine's working directory.
  package var location: (place: String, folder: String) {
    ((sshHosts.last ?? "") + (shellPrompt ?? ""), world.shellSession(at: promptPlace).folder)
  }

  /// The working directory of an SSH session, as bash's prompt shows it.
  private func folder(on host: String) -> String {
    let folder: String = world.shellSession(at: .host(host)).folder
    return folder == "/root" || folder.hasPrefix("/root/") ? "~" + folder.dropFirst(5) : folder
  }

  /// The command that Ctrl-C at an empty prompt runs. It kills the newest job that would still be
  /// in the foreground on a real machine.
  package var lineForInterrupt: String? {
    let jobs = world.shellSession(at: promptPlace).jobs
    let last = running.heldJobs.last { world.process($0)?.isRunning == true }
    return jobs.first { $0.pid == last }.map { "kill %\($0.number); wait %\($0.number)" }
  }

  /// False if the line needs a continuation, as an open quote or a here-document does.
  package func isWhole(_ line: String) -> Bool {
    let words = line.split(separator: " ", maxSplits: 2).map(String.init)
    guard let first = words.first, Verbs.find(first, words) == nil else {
      return true
    }
    return Shell.isComplete(line)
  }

  /// True inside an SSH session, an interactive program or a trace that the learner started.
  package var isElsewhere: Bool {
    isAwayFromHome || world.reader != nil
      || debugger.traceWalk.map { !$0.isStartedByLesson } ?? false
  }

  /// True when the learner has moved into the past and run nothing but read-only commands since.
  package var isLookingBack: Bool { debugger.isAtEvent && timeline.isInPast }
  package var eventCount: Int { world.journal.count }
  /// A fingerprint of what has been done to the world.
  package mutating func digest() -> String { timeline.digest() }
}

extension Timeline {
  /// The digest of the world at the current position.
  package mutating func digest() -> String {
    var copy = world
    return copy.updatedDigest()
  }
}
