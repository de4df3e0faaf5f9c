import LessonContent
import Messages
import Scoring

/// Going back to an earlier step, and to those that came out differently from what the learner had said.
extension Walkthrough {
  var isVisiting: Bool { visit != nil }

  /// The steps that the learner has been at.
  var reached: Int {
    isComplete ? score.steps.count - 1 : visit?.home.index ?? index
  }

  /// `visit STEP`, by its number or id; `visit` alone goes to what surprised the learner, one after the other.
  mutating func beginVisit(_ argument: String) {
    guard !argument.isEmpty else {
      let surprises = (visit?.home ?? self).surprises
      guard let first = surprises.first else {
        return refuse(
          Message(
            "All your predictions were correct. To revisit a step, type `visit` and its number.",
            "还没有哪个结果与你的预测不同。`visit 1` 可回到第 1 步。"))
      }
      return beginVisit(at: first, then: Array(surprises.dropFirst()))
    }
    let place = Int(argument).map { $0 - 1 } ?? lesson.index(of: argument)
    guard let place, (0...reached).contains(place) else {
      return refuse(
        Message(
          "`visit` takes a step from 1 to \(reached + 1). Type `progress` for the list.",
          "请在 `visit` 后写上步骤编号（1 到 \(reached + 1)）；`progress` 可列出各步。"))
    }
    beginVisit(at: place, then: [])
  }

  private mutating func beginVisit(at place: Int, then remaining: [Int]) {
    leavePastPause()
    var home: Walkthrough = visit?.home ?? self
    home.pieces = []
    visit = Visit(from: home, then: remaining)
    go(toStep: place)
  }

  private mutating func go(toStep place: Int) {
    detour = nil
    score.steps[place].guesses = [:]
    putBack(to: lesson.console(at: place, like: console))
    enter(place)
    say(
      .note,
      Message(
        "(You're revisiting this step. Type `return` to go back to where you were.)",
        "（正在回看。`return` 回到原来的位置。）"))
  }

  /// At the end of a visited step: the next one that is to be visited, or back.
  mutating func goOnVisiting() {
    guard let next = visit?.takeNextStep() else { return comeHome() }
    go(toStep: next)
  }

  /// The score that counts. A visit can only improve a finished step.
  var keptScore: Score { rules.keepsScoreDuringVisit ? scoreAfterVisit : score }

  private var scoreAfterVisit: Score { visit?.score(after: score, rules) ?? score }

  /// Back to where the learner was, with what was reached meanwhile.
  mutating func comeHome() {
    guard var here = visit?.home else { return }
    here.score = scoreAfterVisit
    here.pieces = pieces
    here.surroundings = surroundings
    self = here
    say(.note, Text("(You're back where you were.)", "（回到原来的位置。）"))
    welcomeBack()
  }

  /// Leaves the innermost thing that the learner is in: free play, or a visit.
  mutating func comeBack() {
    if isFree { endFreePlay() } else { comeHome() }
  }

  /// Offers what came out differently, once the lesson is complete.
  mutating func offerSurprises() {
    let places = surprises
    guard !places.isEmpty else { return }
    let numbers = places.map { String($0 + 1) }
    say(
      .note,
      Message(
        "Predictions cost no points. To try \(places.count == 1 ? "the one in step" : "those in steps") \(numbers.joined(separator: ", ", last: " and ")) again, type `visit`.",
        "预测不扣分。想再试试第 \(numbers.joined(separator: "、")) 步的预测，请输入 `visit`。"
      ))
  }

  /// The indices of the steps that the learner predicted wrongly.
  package var surprises: [Int] {
    score.steps.indices.filter {
      score.steps[$0].isSurprise
        || rules.revisesNavigation && score.steps[$0].guesses.values.contains(false)
    }
  }
}
