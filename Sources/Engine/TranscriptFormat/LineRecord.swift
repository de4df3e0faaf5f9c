import Scoring
import Tree

/// One line of a session as it was taken in, with everything that came in for it, and what it earned.
package struct LineRecord: Hashable, Sendable {
  /// The text that the learner's editor returned; if the editor failed, no text and the problem.
  package struct Edit: Hashable, Sendable {
    package var text: String?
    package var problem: String

    package init(text: String? = nil, problem: String) {
      self.text = text
      self.problem = problem
    }
  }

  package var line: String
  /// Grading ignores it.
  package var missedGuess: MissedGuess?
  /// The input that an answer in other words was taken for, such as `answer = b`. A replay submits it instead.
  package var reading: String?
  /// The answers before this line that were only offered or asked again. Grading ignores them.
  package var ownWords: [String] = []
  /// The wording of the choices in a wrong answer and in the right one, by letter. Grading ignores them.
  package var choices: [String: String] = [:]
  /// What the prompt belonged to, if the transcript does not say so yet, as after resuming.
  package var headingBefore: Heading?
  /// What the line led to, if that differs.
  package var heading: Heading?
  /// The generated names in the line.
  package var names: [TypedName] = []
  /// When the prompt was there and when the line was, in milliseconds since the session began.
  package var asked: Int64
  package var time: Int64
  /// When the line was entered, in Unix seconds.
  package var date: Int64?
  /// The lesson step at which the line was entered.
  package var step: String?
  /// The ID of the browser's request, by which a retry is recognized after a restart.
  package var request: String?
  /// The surroundings where they are others than before.
  package var surroundings: SessionSettings?
  /// An exam's time limit from this line on, if it was extended or reopened since the previous one.
  package var minutes: Int?
  package var files: [File] = []
  package var reads: [Read] = []
  /// In the order in which the line asked for them.
  package var edits: [Edit] = []
  /// The round of `advance` after which Ctrl-C came; nil when it did not.
  package var interrupted: Int?
  /// The same in format 1, which counted events.
  package var interruptedAtEvent: Int?
  /// How often a loop was reported as a long wait.
  package var longWaits: Int = 0
  /// Where the line was ended for its work.
  package var cutoff: Cutoff?
  /// True when Ctrl-C came within one long event: the line was taken back whole, and a replay passes over it.
  package var isAbandoned = false
  package var exit: Int32 = 0
  /// The scored items that have changed since the previous line.
  package var items: [ScoredItem] = []
  /// On the line that ends an exam: the indexes of each task's missed marks. Grading ignores them.
  package var missedMarks: [[Int]] = []
  /// True when everything that earns points is done after this line.
  package var isComplete = false
  /// True when only the last page is left, or nothing.
  package var isFinished: Bool = false

  package init(line: String, asked: Int64, time: Int64) {
    self.line = line
    self.asked = asked
    self.time = time
  }

  package var tree: Value {
    var tree: Value = [
      "what": "line", "line": .string(line), "asked": .int(asked), "time": .int(time),
      "exit": .int(Int64(exit)),
    ]
    tree["reading"] = reading.map(Value.string)
    tree["date"] = date.map(Value.int)
    tree["step"] = step.map(Value.string)
    tree["request"] = request.map(Value.string)
    tree["minutes"] = minutes.map { .int(Int64($0)) }
    if isFinished, !isComplete { tree["finished"] = true }
    if let surroundings { tree["around"] = surroundings.tree }
    tree["guess"] = missedGuess.map { ["answer": .string($0.answer), "truth": .string($0.truth)] }
    tree["headingBefore"] = headingBefore?.tree
    tree["heading"] = heading?.tree
    if !choices.isEmpty {
      tree["choices"] = .object(
        Fields(choices.sorted { $0.key < $1.key }.map { ($0.key, .string($0.value)) }))
    }
    if !ownWords.isEmpty { tree["words"] = .array(ownWords.map(Value.string)) }
    if !names.isEmpty { tree["names"] = .array(names.map(\.tree)) }
    if !files.isEmpty { tree["files"] = .array(files.map(\.tree)) }
    if !reads.isEmpty { tree["reads"] = .array(reads.map(\.tree)) }
    if !edits.isEmpty { tree["edits"] = .array(edits.map { Self.tree(of: $0.text, $0.problem) }) }
    if let interrupted { tree["interrupted"] = .int(Int64(interrupted)) }
    if longWaits > 0 { tree["longWaits"] = .int(Int64(longWaits)) }
    if case .line(let seconds, let events)? = cutoff {
      tree["cutoff"] = ["seconds": .int(seconds), "events": .int(Int64(events))]
    }
    if isAbandoned { tree["abandoned"] = true }
    if !items.isEmpty { tree["items"] = .array(items.map(\.tree)) }
    if !missedMarks.isEmpty {
      tree["missed"] = .array(missedMarks.map { marks in .array(marks.map { .int(Int64($0)) }) })
    }
    if isComplete { tree["complete"] = true }
    return tree
  }

  static func tree(of text: String?, _ problem: String) -> Value {
    var entry = Value.emptyObject
    if let text { entry["text"] = .string(text) }
    if !problem.isEmpty { entry["problem"] = .string(problem) }
    return entry
  }

  init?(_ tree: Value) {
    guard let line = tree["line"]?.string, let asked = tree["asked"]?.int, asked >= 0,
      let time = tree["time"]?.int, time >= asked, time < 1 << 60,
      let exit = tree["exit"]?.int.flatMap({ Int32(exactly: $0) })
    else { return nil }
    self.init(line: line, asked: asked, time: time)
    self.exit = exit
    if let around = tree["around"] {
      guard let surroundings = SessionSettings(around) else { return nil }
      self.surroundings = surroundings
    }
    if let rounds = tree["interrupted"] {
      guard let number = rounds.int, number >= 0 else { return nil }
      interrupted = Int(number)
    }
    if let point = tree["cutoff"] {
      guard let seconds = point["seconds"]?.int, let events = point["events"]?.int else {
        return nil
      }
      cutoff = .line(seconds: seconds, events: Int(events))
    }
    longWaits = Int(tree["longWaits"]?.int ?? 0)
    edits = (tree["edits"]?.array ?? []).map {
      Edit(text: $0["text"]?.string, problem: $0["problem"]?.string ?? "")
    }
    names = (tree["names"]?.array ?? []).map(TypedName.init)
    files = (tree["files"]?.array ?? []).compactMap(File.init)
    reads = (tree["reads"]?.array ?? []).compactMap(Read.init)
    items = (tree["items"]?.array ?? []).compactMap(ScoredItem.init)
    missedMarks = (tree["missed"]?.array ?? []).map { marks in
      (marks.array ?? []).compactMap(\.int).map { Int(clamping: $0) }
    }
    isAbandoned = tree["abandoned"]?.bool ?? false
    isComplete = tree["complete"]?.bool ?? false
    isFinished = isComplete || tree["finished"] == true
    ownWords = (tree["words"]?.array ?? []).compactMap(\.string)
    missedGuess = tree["guess"].map {
      MissedGuess(answer: $0["answer"]?.string ?? "", truth: $0["truth"]?.string ?? "")
    }
    headingBefore = tree["headingBefore"].flatMap(Heading.init)
    heading = tree["heading"].flatMap(Heading.init)
    for (letter, wording) in tree["choices"]?.object ?? Fields() {
      choices[letter] = wording.string
    }
    reading = tree["reading"]?.string
    date = tree["date"]?.int
    minutes = SessionStart.minutes(in: tree)
    step = tree["step"]?.string
    request = tree["request"]?.string
  }
}
