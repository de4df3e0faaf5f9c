import Messages
import Scoring
import Tree

/// The reason why a file is not a transcript or cannot be replayed.
package struct TranscriptError: Error, Hashable, Sendable {
  /// The line of the file, counted from 1.
  package let line: Int
  package let problem: Text
  package var message: Text {
    Text("line \(line): \(problem.english)", "第 \(line) 行：\(problem.chinese)")
  }
}

/// A parsed transcript file: the inputs of a session and its screen output.
package struct Transcript: Sendable {
  /// An input line with its screen output.
  package struct Line: Sendable {
    package let record: LineRecord
    /// The screen output since the previous line, prompt included, without carriage returns.
    package let screen: String
  }

  package let header: CastHeader
  package private(set) var events: [CastEvent] = []
  /// Nil for an asciicast file that kubestep did not record.
  package private(set) var start: SessionStart?
  package private(set) var lines: [Line] = []
  package private(set) var questions: [QuestionRecord] = []
  /// Session output that preceded a question to the tutor. It belongs to the next input's screen.
  package private(set) var pendingScreen: String = ""
  package private(set) var parts: [Part] = []
  /// The points that an unsubmitted exam had when it was last left; nil once an input follows.
  package private(set) var provisionalItems: [ScoredItem]?
  /// 1 for release 0.2.0, which had no digest chain.
  package private(set) var format: Int64 = SessionStart.format
  /// True if the session was continued with another engine or other course content.
  package private(set) var hasUpgrade: Bool = false
  /// True when the file's last line is truncated, as after a machine crash.
  package private(set) var isTorn = false
  /// True if the file has its end record. It does not mean that the learner finished the work.
  package private(set) var hasEndRecord = false
  /// The first line of the file that was modified after recording, counted from 1.
  package private(set) var changedAt: Int?
  /// The length of the file through the last valid record other than the end record. Resuming
  /// continues the file at this offset.
  package private(set) var resumeOffset = 0
  /// The state of the hash chain at `resumeOffset`.
  package private(set) var chain: HashChain
  /// The state of the hash chain at the event that is being parsed.
  private var runningChain: HashChain
  /// The first record that could not be understood. The file can still be played, but not replayed.
  private var problem: TranscriptError?
  /// Milliseconds up to the event that is being read.
  private var elapsed: Int64 = 0
  private let isBrief: Bool

  /// Parses a file. A truncated last line sets `isTorn`, and is not an error.
  ///
  /// - Parameter isBrief: skips the screen and the digests, which take most of the time.
  package init(parsing text: String, isBrief: Bool = false) throws(TranscriptError) {
    self.isBrief = isBrief
    // Some editors add a byte order mark.
    let byteOrderMarkLength = text.unicodeScalars.first == "\u{FEFF}" ? 3 : 0
    let rows = text.utf8Lines
    guard let first = rows.first,
      let tree = try? Value(json: Array(first.dropFirst(byteOrderMarkLength)))
    else {
      throw TranscriptError(
        line: 1,
        problem: Text(
          "not an asciicast file: expected a JSON object", "不是 asciicast 文件，此处应为 JSON 对象"))
    }
    guard let header = CastHeader(tree) else {
      throw TranscriptError(
        line: 1, problem: Text("expected an asciicast version 3 header", "此处应为 asciicast 第 3 版的文件头")
      )
    }
    self.header = header
    chain = HashChain(header)
    runningChain = chain
    var endOffset = first.count + 1
    for (index, row) in rows.enumerated().dropFirst() {
      endOffset += row.count + 1
      // Skip comments and blank lines.
      if row.first == UInt8(ascii: "#") || row.allSatisfy({ $0 == 32 || $0 == 9 || $0 == 13 }) {
        continue
      }
      // The first quoted string is the event's code, so output is skipped without parsing its JSON.
      if isBrief, row.drop(while: { $0 != 34 }).starts(with: #""o""#.utf8) { continue }
      guard let value = try? Value(json: row), let event = CastEvent(value) else {
        if index == rows.count - 1 {
          isTorn = true
          break
        }
        throw TranscriptError(
          line: index + 1,
          problem: Text("expected an event: [seconds, code, text]", "此处应为事件 [秒数, 代码, 文本]"))
      }
      events.append(event)
      try process(event, lineNumber: index + 1, endOffset: endOffset)
    }
  }

  /// - Parameter endOffset: the offset in the file just after the event's line.
  private mutating func process(
    _ event: CastEvent, lineNumber: Int, endOffset: Int
  ) throws(TranscriptError) {
    elapsed = min(elapsed + event.milliseconds, 1 << 59)
    if format == 1, event.code == "x" { hasEndRecord = true }
    // No digest covers what follows the end record.
    if event.code == "o", hasEndRecord, changedAt == nil { changedAt = lineNumber }
    if event.code == "o" { return runningChain.show(event.data) }
    guard event.code == "k" else { return }
    guard let tree = try? Value(json: event.data), tree.object != nil else {
      throw TranscriptError(
        line: lineNumber, problem: Text("the event's record is not valid JSON", "该事件的记录不是有效的 JSON"))
    }
    let (screen, isIntact) = isBrief ? ("", true) : runningChain.verify(tree)
    if start == nil, tree["format"] == 1, tree["what"] == nil { format = 1 }
    if format == 1 { return processFormat1(tree, screen: screen, lineNumber: lineNumber) }
    if !isIntact, changedAt == nil { changedAt = lineNumber }
    hasEndRecord = false
    switch tree["what"]?.string {
    case "start" where start == nil && lines.isEmpty:
      guard let start = SessionStart(tree) else { return reject(tree, lineNumber) }
      begin(start)
      markResumePoint(endOffset)
    case "upgrade":
      upgrade(to: Provenance(tree), isRestart: tree["restart"] == true)
      pendingScreen = ""
      markResumePoint(endOffset)
    case "line":
      guard let record = LineRecord(tree) else { return reject(tree, lineNumber) }
      append(Line(record: record, screen: pendingScreen + screen))
      pendingScreen = ""
      markResumePoint(endOffset)
    case "question":
      questions.append(QuestionRecord(tree))
      questions[questions.count - 1].position = lines.count
      pendingScreen += QuestionRecord.split(screen, at: tree).session
      markResumePoint(endOffset)
    case "provisional":
      provisionalItems = (tree["items"]?.array ?? []).compactMap(ScoredItem.init)
      pendingScreen += screen
      markResumePoint(endOffset)
    case "end": hasEndRecord = true
    default: reject(tree, lineNumber)
    }
  }

  private mutating func processFormat1(_ tree: Value, screen: String, lineNumber: Int) {
    if start == nil, let start = Format1.start(tree, columns: header.columns) {
      return begin(start)
    }
    guard let record = Format1.line(tree, time: elapsed) else { return reject(tree, lineNumber) }
    // Without a chain, only the echo on the screen can show that an input was edited.
    let echo = record.line.withoutCarriageReturns + "\n"
    if changedAt == nil, screen.utf8.firstRange(of: echo.utf8) == nil { changedAt = lineNumber }
    append(Line(record: record, screen: screen))
  }

  private mutating func begin(_ start: SessionStart) {
    self.start = start
    parts = [Part(start: start, range: lines.count..<lines.count)]
  }

  private mutating func append(_ line: Line) {
    lines.append(line)
    provisionalItems = nil
    guard let last = parts.indices.last else { return }
    parts[last].range = parts[last].range.lowerBound..<lines.count
  }

  /// Applies an upgrade record. A lesson or a quiz that restarts begins a new part; otherwise the
  /// last part only gets the new provenance.
  private mutating func upgrade(to provenance: Provenance, isRestart: Bool) {
    guard var part = parts.last else { return }
    hasUpgrade = true
    part.start.provenance = provenance
    if isRestart, part.start.canRestart, !part.range.isEmpty {
      part.start.carried = items
      part.range = lines.count..<lines.count
    } else {
      parts.removeLast()
    }
    parts.append(part)
  }

  private mutating func markResumePoint(_ endOffset: Int) {
    resumeOffset = endOffset
    chain = runningChain
  }

  /// Remembers the first record that this release cannot read, for `replayable()` to throw.
  private mutating func reject(_ tree: Value, _ lineNumber: Int) {
    guard problem == nil else { return }
    var marker: String?
    if let format = tree["format"]?.int, format > SessionStart.format {
      marker = "format \(format)"
    } else if let scoring = tree["around"].flatMap(SessionSettings.unknownScoring) {
      marker = "scoring " + scoring.json().prefix(20)
    }
    let text: Text =
      marker.map { Text("recorded by a newer kubestep (\($0))", "由更新版本的 kubestep 记录（\($0)）") }
      ?? Text("this record cannot be read", "无法读取这条记录")
    problem = TranscriptError(line: lineNumber, problem: text)
  }

  /// Returns the start record, or throws if the session cannot be replayed.
  package func replayable() throws(TranscriptError) -> SessionStart {
    if let problem { throw problem }
    guard let start else {
      throw TranscriptError(
        line: 1,
        problem: Text(
          "not recorded by kubestep, so it can only be played", "不是 kubestep 生成的记录，只能播放"))
    }
    return start
  }
}
