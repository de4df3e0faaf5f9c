import Messages
import Scoring
import Tree

/// Why a file is no transcript, or one that cannot be replayed, with the place.
package struct TranscriptError: Error, Hashable, Sendable {
  /// Counted from 1.
  package let line: Int
  package let problem: Text
  package var message: Text {
    Text("line \(line): \(problem.english)", "第 \(line) 行：\(problem.chinese)")
  }
}

/// A recorded session: what was seen, and what was put in.
package struct Transcript: Sendable {
  /// A line that was typed.
  package struct Line: Sendable {
    package let record: LineRecord
    /// The screen output since the previous line, prompt included, without carriage returns.
    package let screen: String
  }

  package let header: CastHeader
  package private(set) var events: [CastEvent] = []
  /// nil for a recording that is not kubestep's.
  package private(set) var start: SessionStart?
  package private(set) var lines: [Line] = []
  package private(set) var questions: [QuestionRecord] = []
  /// The session's output that came before a question, and belongs to the next input's screen.
  package private(set) var pendingScreen: String = ""
  package private(set) var parts: [Part] = []
  /// 1 for release 0.2.0, which had no digest chain.
  package private(set) var format: Int64 = SessionStart.format
  /// True when another engine or other content has continued the session.
  package private(set) var hasUpgrade: Bool = false
  /// True when the file's last line is truncated, as after a machine crash.
  package private(set) var isTorn = false
  /// True when the session was ended and not cut off.
  package private(set) var isComplete = false
  /// The first place in the file that is not as it was recorded, counted from 1.
  package private(set) var changedAt: Int?
  /// How many bytes of the file come before what follows the last whole line of the session.
  package private(set) var wholeBytes = 0
  /// The chain's end at that place.
  package private(set) var chain: Chain
  /// The chain as it is while the file is read.
  private var reading: Chain
  private var problem: TranscriptError?
  /// Milliseconds up to the event that is being read.
  private var elapsed: Int64 = 0
  private let isBrief: Bool

  /// Reads a file; a last line that is torn is no error.
  ///
  /// - Parameter isBrief: skips the screen and the digests, which take most of the time.
  package init(parsing text: String, isBrief: Bool = false) throws(TranscriptError) {
    self.isBrief = isBrief
    // The mark that some editors put before a text.
    let mark = text.unicodeScalars.first == "\u{FEFF}" ? 3 : 0
    let rows = text.utf8Lines
    guard let first = rows.first, let tree = try? Value(json: Array(first.dropFirst(mark))) else {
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
    chain = Chain(header)
    reading = chain
    var bytes = first.count + 1
    for (index, row) in rows.enumerated().dropFirst() {
      bytes += row.count + 1
      if row.first == UInt8(ascii: "#") || row.allSatisfy({ $0 == 32 || $0 == 9 || $0 == 13 }) {
        continue
      }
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
      try take(event, place: index + 1, bytes)
    }
  }

  private mutating func take(
    _ event: CastEvent, place: Int, _ bytes: Int
  ) throws(TranscriptError) {
    elapsed = min(elapsed + event.milliseconds, 1 << 59)
    if format == 1, event.code == "x" { isComplete = true }
    // No digest covers what follows the end record.
    if event.code == "o", isComplete, changedAt == nil { changedAt = place }
    if event.code == "o" { return reading.show(event.data) }
    guard event.code == "k" else { return }
    guard let tree = try? Value(json: event.data), tree.object != nil else {
      throw TranscriptError(
        line: place, problem: Text("the event's record is not valid JSON", "该事件的记录不是有效的 JSON"))
    }
    let (screen, isWhole) = isBrief ? ("", true) : reading.take(tree)
    if start == nil, tree["format"] == 1, tree["what"] == nil { format = 1 }
    if format == 1 { return takeFormat1(tree, screen: screen, place: place) }
    if !isWhole, changedAt == nil { changedAt = place }
    isComplete = false
    switch tree["what"]?.string {
    case "start" where start == nil && lines.isEmpty:
      guard let start = SessionStart(tree) else { return refuse(tree, place) }
      begin(start)
      keep(bytes)
    case "upgrade":
      upgrade(to: Provenance(tree), isRestart: tree["restart"] == true)
      pendingScreen = ""
      keep(bytes)
    case "line":
      guard let record = LineRecord(tree) else { return refuse(tree, place) }
      append(Line(record: record, screen: pendingScreen + screen))
      pendingScreen = ""
      keep(bytes)
    case "question":
      questions.append(QuestionRecord(tree))
      questions[questions.count - 1].position = lines.count
      pendingScreen += QuestionRecord.split(screen, at: tree).session
      keep(bytes)
    case "end": isComplete = true
    default: refuse(tree, place)
    }
  }

  private mutating func takeFormat1(_ tree: Value, screen: String, place: Int) {
    if start == nil, let start = Format1.start(tree, columns: header.columns) {
      return begin(start)
    }
    guard let record = Format1.line(tree, time: elapsed) else { return refuse(tree, place) }
    // Without a chain, only the echo on the screen can show that an input was edited.
    let echo = record.line.withoutCarriageReturns + "\n"
    if changedAt == nil, screen.utf8.firstRange(of: echo.utf8) == nil { changedAt = place }
    append(Line(record: record, screen: screen))
  }

  private mutating func begin(_ start: SessionStart) {
    self.start = start
    parts = [Part(start: start, range: lines.count..<lines.count)]
  }

  private mutating func append(_ line: Line) {
    lines.append(line)
    guard let last = parts.indices.last else { return }
    parts[last].range = parts[last].range.lowerBound..<lines.count
  }

  private mutating func upgrade(to provenance: Provenance, isRestart: Bool) {
    guard var part = parts.last else { return }
    hasUpgrade = true
    part.start.provenance = provenance
    if isRestart, part.start.kind == "lesson", !part.range.isEmpty {
      part.start.carried = items
      part.range = lines.count..<lines.count
    } else {
      parts.removeLast()
    }
    parts.append(part)
  }

  private mutating func keep(_ bytes: Int) {
    wholeBytes = bytes
    chain = reading
  }

  /// A record that this version makes nothing of.
  private mutating func refuse(_ tree: Value, _ place: Int) {
    guard problem == nil else { return }
    var marker: String?
    if let format = tree["format"]?.int, format > SessionStart.format {
      marker = "format \(format)"
    } else if let settings = tree["around"], Rules(settings: settings) == nil {
      marker = "scoring " + (settings["scoring"] ?? .null).json().prefix(20)
    }
    let text: Text =
      marker.map { Text("recorded by a newer kubestep (\($0))", "由更新版本的 kubestep 记录（\($0)）") }
      ?? Text("this record cannot be read", "无法读取这条记录")
    problem = TranscriptError(line: place, problem: text)
  }

  /// The beginning of the session, where all of it can be played again.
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
