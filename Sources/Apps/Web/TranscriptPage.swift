import Console
import Grades
import LessonContent
import Lessons
import Messages
import Replay
import Scoring
import TranscriptFormat
import Tree
import Typography

/// A transcript as a web page: the recorded terminal, and the pictures of a replay.
///
/// `js/types/player.d.ts` describes the data that the page embeds.
package struct TranscriptPage {
  /// The page's size limit. It can be exceeded only if the terminal text is too large to leave a
  /// quarter of it to the pictures.
  package static let byteLimit: Int = 1_950_000

  /// The lesson's revisions, which are used to distinguish expected failures from mistakes.
  package var lessons: [Lesson] = []

  private let transcript: Transcript
  private let language: Language
  private let turns: [Transcript.Turn]
  private let terminal: Value
  private var pictures: PagePictures
  private var prose: PageProse
  private var lastFrame: ViewFrame?
  private var replayedItems: [[ScoredItem]] = []
  private var replayedSteps: [String] = []
  private var isSameContent: Bool = true
  /// The number of the first input whose replay gave a different result than the recording.
  private var resultDivergence: Int?
  /// The number of the first input whose replay printed different output than the recording.
  private var screenDivergence: Int?
  private var stopReason: String?

  /// - Parameter budget: the most bytes of pictures; by default, the remainder of `byteLimit`.
  package init(_ transcript: Transcript, language: Language, budget: Int? = nil) {
    self.transcript = transcript
    self.language = language
    turns = transcript.turns
    terminal = Self.terminal(turns, columns: transcript.header.columns)
    // The estimate allows 200 bytes for each turn's marks, and 20,000 for the notices and markup.
    let code: Int = WebAssets.Bundle.player.byteCount
    let screenBytes: Int = terminal.json().utf8.count
    let proseBytes: Int = min(screenBytes * 2 + 30_000, 150_000)
    prose = PageProse(budget: proseBytes)
    let used: Int = code + screenBytes + proseBytes + turns.count * 200 + 20_000
    pictures = PagePictures(budget: budget ?? max(Self.byteLimit - used, Self.byteLimit / 4))
  }

  /// False once the page has no room for more frames.
  package var acceptsFrames: Bool { !pictures.isFull }

  /// Leaves out object details and visible changes, to save time after a replay exceeded a limit.
  package mutating func omitDetails() { pictures.omitDetails() }

  /// Starts a part of the transcript, before its first input.
  ///
  /// - Parameter isSameContent: false if the course's text differs from the one that was recorded.
  package mutating func begin(_ replay: Replay, isSameContent: Bool) {
    self.isSameContent = isSameContent
    guard lastFrame == nil else { return }
    replayedSteps = replay.session.items.map(\.id)
    prose.add(replay.spans, recorded: turns[0].output)
    addFrame(of: replay.session, input: "")
  }

  /// Adds the frame of the input that the replay has just played.
  package mutating func add(_ replay: Replay) {
    replayedItems.append(replay.changedItems)
    prose.add(
      replay.spans, recorded: turns[min(replay.played, turns.count - 1)].output,
      hasFailed: replay.session.exit != 0)
    resultDivergence = resultDivergence ?? replay.resultDivergence?.number
    screenDivergence = screenDivergence ?? replay.divergence?.number
    addFrame(of: replay.session, input: transcript.lines[replay.played - 1].record.line)
  }

  /// Records why the remaining inputs have no frames.
  package mutating func stopReplay(reason: String) { stopReason = TerminalSanitizer.line(reason) }

  private mutating func addFrame(of session: any Session, input: String) {
    let frame = ViewFrame(session, input: input, previous: lastFrame)
    pictures.add(frame)
    lastFrame = frame
  }

  package var html: String {
    let kinds: [SessionMode: Text] = [
      .sandbox: Text("Sandbox", "沙箱"), .quiz: Text("Quiz", "测验"), .exam: Text("Exam", "考试"),
      .interview: Text("Interview", "面试"),
    ]
    let untitled: String = transcript.start.flatMap { kinds[$0.kind] }?[language] ?? "kubestep"
    let name = transcript.header.title.isEmpty ? untitled : transcript.header.title
    let title = TerminalSanitizer.line(String(name.unicodeScalars.prefix(200)))
    let learner = String((transcript.start?.learner ?? "").unicodeScalars.prefix(100))
    let moments = Moments(
      transcript, turns: turns, replayedItems: replayedItems, replayedSteps: replayedSteps,
      lessons: lessons)
    let notices: [(text: Text, isWarning: Bool)] =
      warnings.map { ($0, true) } + (notes + pictures.notices).map { ($0, false) }
    let data: Value = [
      "title": .string(title), "learner": .string(TerminalSanitizer.line(learner)),
      "terminal": terminal, "prose": .array(prose.turns),
      "marks": .array(moments.all.map(\.tree)), "pictures": pictures.tree, "summary": summary,
      "notices": .array(
        notices.map { text, isWarning in
          [
            "english": .string(text.english), "chinese": .string(text.chinese),
            "isWarning": .bool(isWarning),
          ]
        }),
    ]
    return WebPage(
      title: title, language: language, bundle: .player, data: data
    ).html
  }

  private var summary: Value {
    var summary: Value = .emptyObject
    if transcript.header.timestamp > 0 { summary["date"] = .int(transcript.header.timestamp) }
    var points = Points(transcript.items)
    if transcript.format == 1 {
      points = Format1.recordedScore(in: transcript) ?? points
    } else if !transcript.isFinished {
      // Only the items that were reached are recorded. An open exam's marks are hidden.
      let session: (any Session)? = lastFrame?.session
      let isKnown: Bool = session?.mode.isRestricted == false
      points.maximum = isKnown ? max(points.maximum, Points(session?.items ?? []).maximum) : 0
    }
    if points.maximum > 0 { summary["score"] = .string(points.text) }
    return summary
  }

  private var warnings: [Text] {
    var warnings: [Text] = []
    if let line = transcript.changedAt {
      warnings.append(
        Text(
          "This transcript was modified after it was recorded, at line \(line) of the file.",
          "这份记录生成后被修改过，位于文件第 \(line) 行。"))
    }
    if let input = resultDivergence {
      warnings.append(
        Text(
          "The replay gives a different result at input \(input). From there on, the picture may not match the recorded terminal.",
          "重放在第 \(input) 条输入处得到了不同的结果，此后的图示可能与记录中的终端不一致。"))
    }
    if let reason = stopReason {
      warnings.append(
        pictures.count == 0
          ? Text(
            "There is no picture, because the transcript could not be replayed: \(reason)",
            "无法重放这份记录，因此没有图示：\(reason)")
          : Text(
            "There is no picture from input \(pictures.count) on, because the replay stopped: \(reason)",
            "重放中止，从第 \(pictures.count) 条输入起没有图示：\(reason)"))
    }
    return warnings
  }

  private var notes: [Text] {
    var notes: [Text] = []
    if screenDivergence != nil, !transcript.isFromThisEngine || !isSameContent {
      notes.append(
        Text(
          "Recorded with another version of kubestep or of the course. Names and times in the picture may differ from the terminal.",
          "这份记录来自其他版本的 kubestep 或课程，图示中的名称和时间可能与终端不同。"))
    } else if let input = screenDivergence, input != resultDivergence {
      notes.append(
        Text(
          "The replay prints different output at input \(input). The terminal shows the recording.",
          "重放在第 \(input) 条输入处的输出有所不同，终端显示的是记录中的内容。"))
    }
    if transcript.start != nil, !transcript.hasEndRecord {
      notes.append(Text("The recording ends before the session did.", "记录在会话结束前中断。"))
    }
    return notes
  }

  /// The screen, with every control sequence except colors made visible.
  private static func terminal(_ turns: [Transcript.Turn], columns: Int) -> Value {
    var characters: Set<Unicode.Scalar> = []
    let text = { (text: String, keepsColors: Bool) -> Value in
      for scalar in text.unicodeScalars where !scalar.isASCII { characters.insert(scalar) }
      return .string(TerminalSanitizer.text(text, keepingColors: keepsColors))
    }
    let trees = turns.map { turn in
      var tree: Value = ["output": text(turn.output, true)]
      if !turn.before.isEmpty { tree["before"] = text(turn.before, true) }
      if let input = turn.input {
        tree["prompt"] = text(turn.prompt, true)
        tree["input"] = text(input, false)
      }
      return tree
    }
    return [
      "columns": .int(Int64(min(max(columns, 40), 120))), "turns": .array(trees),
      "wide": .wideCharacters(among: characters),
    ]
  }
}
