import Cluster
import Narration
import Scoring
import Shell
import Timeline

extension Console {
  package var surroundings: SessionSettings {
    get {
      var around = SessionSettings(language: language, columns: settings.columns)
      around.isTerminal = settings.isTerminal
      around.isAccessible = settings.isAccessible
      around.rules = settings.rules
      return around
    }
    set {
      language = newValue.language
      settings.columns = newValue.columns
      settings.isTerminal = newValue.isTerminal
      settings.isAccessible = newValue.isAccessible
      settings.rules = newValue.rules
    }
  }

  package var prompt: String {
    let past = timeline.isInPast ? "@\(world.journal.count)" : ""
    let due = world.isSettled ? "" : "…"
    if let shell = shellPrompt { return timeline.isInPast ? past + " " + shell : shell }
    let place: String? = visited.last.map { "root@\($0)\(past)\(due):\(folder(on: $0))# " }
    return (isLookingBack ? pastMarker : "") + (place ?? "kubestep\(past)\(due)> ")
  }

  package var pastMarker: String { language == .english ? "(past) " : "（过去）" }

  /// The prompt of the program that waits for input; nil when no program does.
  package var shellPrompt: String? { world.reader.flatMap { world.process($0)?.inputPrompt } }

  /// The prompt of the shell or program that lines go to; nil at the learner's own machine.
  package var promptElsewhere: String? {
    shellPrompt ?? visited.last.map { "root@\($0):\(folder(on: $0))# " }
  }

  /// The machine or nested shell that lines go to, and the machine's working directory.
  package var location: (place: String, folder: String) {
    let machine = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    return ((visited.last ?? "") + (shellPrompt ?? ""), world.memory(at: machine).folder)
  }

  /// The working directory of an SSH session, as bash's prompt shows it.
  private func folder(on host: String) -> String {
    let folder: String = world.memory(at: .host(host)).folder
    return folder == "/root" || folder.hasPrefix("/root/") ? "~" + folder.dropFirst(5) : folder
  }

  package var lineForInterrupt: String? {
    let place = visited.last.map { ProcessContext.Place.host($0) } ?? .workstation
    let jobs = world.memory(at: place).jobs
    let last = running.held.last { world.process($0)?.isRunning == true }
    return jobs.first { $0.pid == last }.map { "kill %\($0.number); wait %\($0.number)" }
  }

  package func isWhole(_ line: String) -> Bool {
    let words = line.split(separator: " ", maxSplits: 2).map(String.init)
    guard let first = words.first, Verbs.find(first, words, rules: settings.rules) == nil else {
      return true
    }
    return Shell.isComplete(line)
  }
  package var isElsewhere: Bool {
    isAwayFromHome || world.reader != nil || debugger.traceWalk.map { !$0.isOfLesson } ?? false
  }
  package var isLookingBack: Bool { debugger.isAtEvent && timeline.isInPast }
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
