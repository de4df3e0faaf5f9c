import Console
import CourseFormat
import LessonContent
import Messages
import Scoring
import Typography

extension Walkthrough {
  /// Lists the steps that earned less than their points, each with the reason.
  mutating func sayLosses() {
    let text: LessonText = lesson.text(in: language)
    let columns: Int = console.settings.columns
    var lines: String = ""
    for (stepIndex, result) in score.steps.enumerated() where result.points < result.possible {
      let lost = result.possible - result.points
      let reason = result.reasonForLoss
      let title: String = text.step(result.id)?.title ?? result.id
      let row = Text(
        "Step \(stepIndex + 1) (\(title)): \(lost) \(lost == 1 ? "point" : "points") for \(reason.english).",
        "第 \(stepIndex + 1) 步（\(title)）：\(reason.chinese)，扣 \(lost) 分。")
      lines += row[language].hanging(behind: "  ", width: columns)
    }
    guard !lines.isEmpty else { return }
    say(.note, Text("Where you lost points:", "失分情况："))
    page { $0.verbatim(.note, lines) }
  }

  /// The IDs of the steps with a wrong prediction, a skip or lost points.
  var missedSteps: [String] {
    score.steps.enumerated().filter {
      mispredictedIndexes.contains($0) || $1.state == .skipped || $1.points < $1.possible
    }
    .map(\.element.id)
  }

  var hasQuiz: Bool { course?.files.has(lesson.folder + "/questions.yaml") == true }

  mutating func offerQuiz() {
    guard hasQuiz else { return }
    say(
      .note,
      missedSteps.isEmpty
        ? Message("Type `quiz` for three questions about this lesson.", "输入 `quiz`，做 3 道本课的测验题。")
        : Message(
          "Type `quiz` for three questions about what you missed.", "输入 `quiz`，针对出错的内容做 3 道测验题。"))
  }

  /// The result with a row for each scored step and each wrong prediction.
  var scorecard: Scorecard {
    let rows: [Scorecard] = score.steps.enumerated().compactMap { stepIndex, result in
      guard result.possible > 0 || mispredictedIndexes.contains(stepIndex) else { return nil }
      return Scorecard(
        id: String(stepIndex + 1),
        title: [.text(lesson.text(in: language).step(result.id)?.title ?? result.id)],
        score: result.points * 1_000, maximum: result.possible * 1_000,
        note: result.points < result.possible ? result.reasonForLoss[language] : "")
    }
    return Scorecard(
      id: lesson.id, title: [.text(lesson.title[language])], score: score.points * 1_000,
      maximum: score.possible * 1_000, passMark: settings.passMark.percent, hasPassed: hasPassed,
      rows: rows)
  }
}

extension StepResult {
  fileprivate var reasonForLoss: Text {
    if state == .open { return Text("leaving it unfinished", "未完成") }
    if state == .unchecked { return Text("a check that could not run", "未能检查") }
    if state == .skipped { return Text("skipping it", "跳过") }
    if kind == .question, state == .wrong || attempts > 1 {
      let count: Int = state == .right ? attempts - 1 : attempts
      return count > 1
        ? Text("\(count) wrong answers", "答错 \(count) 次") : Text("a wrong answer", "答错")
    }
    if sawSolution { return Text("viewing the solution", "查看了解答") }
    let count: Int = hints - (sawSolutionAsHint ? 1 : 0)
    let used = Text(count == 1 ? "a hint" : "\(count) hints", "使用了 \(count) 条提示")
    guard sawSolutionAsHint else {
      return count > 0 ? used : Text("an earlier attempt", "沿用之前的成绩")
    }
    guard count > 0 else { return Text("viewing the solution", "查看了解答") }
    return Text(used.english + " and the solution", used.chinese + "并查看了解答")
  }
}
