import Messages
import Scoring
import Tree

/// Converts the transcripts and progress files of release 0.2.0, which used format 1.
package enum Format1 {
  /// Converts the start record; nil for any other record.
  static func start(_ record: Value, columns: Int) -> SessionStart? {
    guard let mode = record["mode"]?.string.flatMap(SessionMode.init),
      [.lesson, .sandbox].contains(mode)
    else {
      return nil
    }
    var setup = Value.emptyObject
    for name in ["lesson", "world", "manual"] { setup[name] = record[name] }
    setup["version"] = record["lessonVersion"]
    if let items = record["resumed"]?.string.flatMap(progress)?.items, !items.isEmpty {
      setup["earlier"] = .array(items.map(\.tree))
    }
    let language = record["lang"]?.string.flatMap(Language.init(rawValue:)) ?? .english
    var start = SessionStart(
      kind: mode, setup: setup,
      settings: SessionSettings(language: language, columns: min(columns, 10_000)),
      seed: record["seed"]?.string.flatMap { UInt64($0) } ?? 1)
    start.provenance.engine = record["engine"]?.string ?? ""
    start.provenance.build = ""
    start.learner = record["learner"]?.string ?? ""
    return start
  }

  /// Converts the record of an input; nil if it is invalid.
  ///
  /// - Parameter time: milliseconds since the recording began.
  static func line(_ record: Value, time: Int64) -> LineRecord? {
    var converted: Value = ["asked": .int(time), "time": .int(time)]
    for name in ["line", "exit", "files", "edits"] { converted[name] = record[name] }
    var line = LineRecord(converted)
    line?.interruptedAtEvent = record["interruptedAt"]?.int.map { Int(clamping: max(0, $0)) }
    return line
  }

  /// Reads a progress file, which has results but not the inputs that earned them.
  package static func progress(_ text: String) -> (isComplete: Bool, items: [ScoredItem])? {
    guard let tree = try? Value(json: text), let steps = tree["steps"]?.array else { return nil }
    let items = steps.compactMap { step -> ScoredItem? in
      guard let id = step["id"]?.string, let state = step["state"]?.string, state != "open" else {
        return nil
      }
      let points = Int(min(max(step["points"]?.int ?? 0, 0), 1_000)) * 1_000
      var item = ScoredItem(id: id, kind: "", outcome: .earlier, maximum: points)
      item.score = points
      return item
    }
    return (tree["complete"]?.bool ?? false, items)
  }

  /// The score on the lesson's closing screen, which is the only place where format 1 has it.
  package static func recordedScore(in transcript: Transcript) -> Points? {
    for line in transcript.lines.reversed() {
      for row in line.screen.split(separator: "\n")
      where row.hasPrefix("The lesson is complete: ") || row.hasPrefix("本课完成：") {
        let numbers = row.split { !($0.isASCII && $0.isNumber) }.compactMap { UInt16($0) }
        guard numbers.count == 2 else { continue }
        return Points(score: Int(numbers[0]) * 1_000, maximum: Int(numbers[1]) * 1_000)
      }
    }
    return nil
  }
}
