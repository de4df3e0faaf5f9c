import Messages
import Scoring

/// Table rows, for CSV and Markdown. New columns go at the end.
extension Grade {
  static func columns(isDetailed: Bool) -> [Text] {
    summaryColumns + (isDetailed ? detailColumns : []) + gradeColumns
  }

  private static let summaryColumns: [Text] = [
    Text("file", "文件"), Text("learner", "学习者"), Text("lesson", "课程"), Text("score", "得分"),
    Text("maximum", "满分"), Text("passed", "是否通过"), Text("lines", "输入条数"),
    Text("seconds", "用时（秒）"), Text("remarks", "备注"), Text("status", "状态"),
    Text("student", "学号"), Text("name", "姓名"), Text("assignment", "作业"), Text("flags", "标记"),
    Text("recorded_score", "记录的得分"), Text("started", "开始时间"), Text("finished", "完成时间"),
    Text("seed", "种子"), Text("minutes", "时限（分钟）"), Text("engine", "版本"),
  ]

  private static let detailColumns: [Text] = [
    Text("item", "题目"), Text("kind", "类型"), Text("outcome", "结果"), Text("item_score", "本题得分"),
    Text("item_maximum", "本题满分"), Text("attempts", "尝试次数"), Text("hints", "提示次数"),
    Text("answer", "作答"), Text("correct_answer", "正确答案"),
  ]

  private static let gradeColumns: [Text] = [
    Text("percent", "得分率"), Text("credit", "有效得分率"), Text("score_at_deadline", "截止时得分"),
    Text("percent_at_deadline", "截止时得分率"), Text("decided_percent", "教师给定得分率"),
    Text("title", "作业标题"), Text("grade", "成绩"), Text("grade_state", "成绩状态"),
    Text("grade_reason", "成绩说明"), Text("comment", "评语"),
  ]

  /// One row, or with `isDetailed` one for each question, prediction and task.
  ///
  /// - Parameter byStudent: true if the row stands for a student instead of a file.
  func rows(isDetailed: Bool, byStudent: Bool) -> [[String]] {
    var seen: Set<GradeFlag.Code> = []
    let codes = flags.map(\.code).filter { seen.insert($0).inserted }.map(\.rawValue)
    let score: String = replayedPoints?.score.points ?? ""
    let maximum: String = replayedPoints?.maximum.points ?? ""
    let row: [String] = [
      file, learner, lesson.isEmpty ? kindName : lesson, score, maximum,
      (byStudent ? hasStudentPassed : hasPassed).map { $0 ? "yes" : "no" } ?? "", String(lines),
      String(time / 1_000),
      messages.joined(separator: "; "), status.rawValue, student, name, assignment,
      codes.joined(separator: " "), recorded?.score.points ?? "", started, finished, seed,
      minutes.map(String.init) ?? "", engine,
    ]
    let record: [String?] = [
      summary?.percent?.points, summary?.state.rawValue, summary?.reason, summary?.comment,
    ]
    let gradeFields: [String] =
      [points.percent, credit, atDeadline?.score, atDeadline?.percent].map { $0?.points ?? "" }
      + [decidedPercent?.points ?? "", title] + record.map { $0 ?? "" }
    guard isDetailed else { return [row + gradeFields] }
    let details = items.filter {
      $0.maximum > 0 || ["predict", "self-assessment"].contains($0.kind)
    }.map { item -> [String] in
      [
        item.id, item.kind, item.outcome.rawValue, item.score.points, item.maximum.points,
        String(item.attempts), String(item.hints), item.answer ?? "", item.truth ?? "",
      ]
    }
    return (details.isEmpty ? [Self.detailColumns.map { _ in "" }] : details).map {
      row + $0 + gradeFields
    }
  }
}

extension String {
  /// The text as an RFC 4180 field. An apostrophe is inserted wherever a spreadsheet would start a
  /// formula: at the beginning, and after a semicolon, which is the separator in many locales.
  package var csvField: String {
    var text = ""
    var isAtStart = true
    var needsQuotes = false
    for scalar in inOneLine.unicodeScalars {
      if isAtStart, "=+-@＝＋－＠".unicodeScalars.contains(scalar) { text += "'" }
      isAtStart = scalar == ";" || isAtStart && (scalar == " " || scalar == "\"")
      if scalar == "," || scalar == "\"" { needsQuotes = true }
      if scalar == "\"" { text += "\"" }
      text.unicodeScalars.append(scalar)
    }
    return needsQuotes ? "\"" + text + "\"" : text
  }

  var markdownCell: String {
    var text = ""
    for scalar in inOneLine.unicodeScalars {
      if "\\|`*_<>[]&~$".unicodeScalars.contains(scalar) { text += "\\" }
      text.unicodeScalars.append(scalar)
    }
    return text
  }
}
