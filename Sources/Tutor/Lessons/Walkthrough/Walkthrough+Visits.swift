import LessonContent
import Messages
import Scoring

/// The `visit` command, which reopens an earlier step, or each step with a wrong prediction.
///
/// `visit.savedLesson` is a copy of the whole session from before the visit, which `return`
/// restores.
extension Walkthrough {
  var isVisiting: Bool { visit != nil }

  /// The index of the furthest step that the learner has reached.
  var furthestStepIndex: Int {
    isComplete ? score.steps.count - 1 : visit?.savedLesson.index ?? index
  }

  /// Handles `visit STEP`, with a step's number or ID. Without an argument, it visits each step
  /// that had a wrong prediction.
  mutating func beginVisit(_ argument: String) {
    guard !argument.isEmpty else {
      let surprises = (visit?.savedLesson ?? self).mispredictedIndexes
      guard let first = surprises.first else {
        return refuse(
          Message(
            "All your predictions were correct. To revisit a step, type `visit` and its number.",
            "还没有哪个结果与你的预测不同。`visit 1` 可回到第 1 步。"))
      }
      return beginVisit(at: first, then: Array(surprises.dropFirst()))
    }
    let stepIndex = Int(argument).map { $0 - 1 } ?? lesson.index(of: argument)
    guard let stepIndex, (0...furthestStepIndex).contains(stepIndex) else {
      return refuse(
        Message(
          "`visit` takes a step from 1 to \(furthestStepIndex + 1). Type `progress` for the list.",
          "请在 `visit` 后写上步骤编号（1 到 \(furthestStepIndex + 1)）；`progress` 可列出各步。"))
    }
    beginVisit(at: stepIndex, then: [])
  }

  private mutating func beginVisit(at stepIndex: Int, then remaining: [Int]) {
    leavePastPause()
    var home: Walkthrough = visit?.savedLesson ?? self
    home.pendingSpans = []
    visit = Visit(from: home, then: remaining)
    go(toStep: stepIndex)
  }

  private mutating func go(toStep stepIndex: Int) {
    detour = nil
    score.steps[stepIndex].guesses = [:]
    restoreConsole(to: lesson.console(at: stepIndex, like: console))
    enter(stepIndex)
    say(
      .note,
      Message(
        "(You're revisiting this step. Type `return` to go back to where you were.)",
        "（正在回看。`return` 回到原来的位置。）"))
  }

  /// At the end of a visited step, goes to the next step to visit or ends the visit.
  mutating func visitNextStep() {
    guard let next = visit?.takeNextStep() else { return endVisit() }
    go(toStep: next)
  }

  /// The score that counts. A visit can only improve a finished step.
  var keptScore: Score { visit?.score(after: score) ?? score }

  /// Ends the visit, and restores the saved lesson with any improved results.
  mutating func endVisit() {
    guard var restored = visit?.savedLesson else { return }
    restored.score = keptScore
    restored.pendingSpans = pendingSpans
    restored.sessionSettings = sessionSettings
    self = restored
    say(.note, Text("(You're back where you were.)", "（回到原来的位置。）"))
    welcomeBack()
  }

  /// Handles `return`: ends the detour if there is one, and otherwise the visit.
  mutating func leaveDetourOrVisit() {
    if isOnDetour { endFreePlay() } else { endVisit() }
  }

  /// At the end of the lesson, offers to revisit the steps with wrong predictions.
  mutating func offerToRetryPredictions() {
    let indexes = mispredictedIndexes
    guard !indexes.isEmpty else { return }
    let numbers = indexes.map { String($0 + 1) }
    say(
      .note,
      Message(
        "Predictions cost no points. To try \(indexes.count == 1 ? "the one in step" : "those in steps") \(numbers.joined(separator: ", ", last: " and ")) again, type `visit`.",
        "预测不扣分。想再试试第 \(numbers.joined(separator: "、")) 步的预测，请输入 `visit`。"
      ))
  }

  /// The indices of the steps that the learner predicted wrongly.
  package var mispredictedIndexes: [Int] {
    score.steps.indices.filter {
      score.steps[$0].isWrongPrediction
        || score.steps[$0].guesses.values.contains(false)
    }
  }
}
