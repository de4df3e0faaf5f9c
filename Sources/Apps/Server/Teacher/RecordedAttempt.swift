import LessonContent
import Messages
import Replay
import Scoring
import TranscriptFormat
import Tree

/// A student's progress in an attempt, read from the transcript's records without a replay.
struct RecordedAttempt {
  let transcript: Transcript
  /// Every step, question or task, including those that the student has not reached.
  private(set) var items: [ScoredItem]
  /// The index of the item that the student is at.
  private(set) var position: Int = 0
  /// Wrong answers and failed commands, by item ID.
  private(set) var mistakes: [String: Set<Text>] = [:]
  private(set) var wrongPredictions: [String] = []
  /// When the student reached the current item, in Unix seconds.
  private var arrival: Int64
  /// The number of consecutive failed inputs at the current item.
  private var failures: Int = 0

  /// - Parameter wording: maps an item's ID and an answer to text that is comparable between
  ///   students, whose choices may be in a different order.
  init(
    _ transcript: Transcript, items untouched: [ScoredItem], lessons: [Lesson],
    wording: (String, String) -> Text
  ) {
    self.transcript = transcript
    items = untouched
    arrival = transcript.startDate
    let isExam: Bool = transcript.start?.kind == .exam
    let found = Mistakes(transcript, lessons: lessons)
    for (number, line) in transcript.lines.enumerated() {
      let record: LineRecord = line.record
      let before: Int = position
      let command = String(record.line.trimmed.prefix(200))
      let mistake: Mistakes.Kind? = found.kinds[number]
      for item in record.items {
        guard let index = items.firstIndex(where: { $0.id == item.id }) else {
          items.append(item)
          continue
        }
        let isTry: Bool = item.attempts > items[index].attempts
        // A wrong prediction is recorded as passed.
        let isSurprise: Bool =
          item.kind == "predict" && item.answer != nil && item.answer != item.truth
        items[index] = item
        if isSurprise { wrongPredictions.append(item.id) }
        guard isTry, mistake == .wrong else { continue }
        mistakes[item.id, default: []].insert(
          item.answer.map { wording(item.id, String($0.prefix(200))) } ?? Text(command, command))
      }
      if mistake == .failed, items.indices.contains(position),
        items[position].kind == "task"
      {
        mistakes[items[position].id, default: []].insert(Text(command, command))
      }
      failures = mistake != nil ? failures + 1 : 0
      position =
        isExam ? task(after: command) : items.firstIndex { $0.outcome == .open } ?? items.count - 1
      if position != before {
        arrival = transcript.date(of: line)
        failures = 0
      }
    }
    items = found.recounting(items)
  }

  /// The index of an exam's current task after a command. An exam records no result before it is
  /// submitted, so only its navigation commands show the task.
  private func task(after command: String) -> Int {
    let words: [Substring] = command.narrowed.lowercased().split(separator: " ", maxSplits: 2)
    let target: Int? =
      switch (words.first, words.count) {
      case ("task"?, 2): UInt8(words[1]).map { Int($0) - 1 }
      case ("next"?, 1), ("skip"?, 1): position + 1
      case ("previous"?, 1): position - 1
      default: nil
      }
    return target.flatMap { items.indices.contains($0) ? $0 : nil } ?? position
  }

  /// Why a student seems to be stuck; nil if they do not. After half an hour without input, they
  /// are assumed to have left.
  func difficulty(at now: Int64) -> Text? {
    guard now - transcript.lastDate < 1_800, items.indices.contains(position) else { return nil }
    let item: ScoredItem = items[position]
    let minutes: Int64 = (now - arrival) / 60
    let tries: Int = max(failures, item.attempts)
    if tries >= 3 { return Text("\(tries) failed tries", "失败 \(tries) 次") }
    if item.hints >= 2 { return Text("\(item.hints) hints", "已用 \(item.hints) 条提示") }
    guard minutes >= (transcript.start?.kind == .exam ? 15 : 10) else { return nil }
    return Text("\(minutes) minutes at this step", "在这一步已有 \(minutes) 分钟")
  }
}
