import Answers
import Console
import CourseFormat
import LessonContent
import Messages
import Scoring
import Timeline

/// The remaining requirements of `Session`.
extension Walkthrough: Session {
  package var mode: SessionMode { .lesson }

  package var lessonPosition: LessonPosition? {
    LessonPosition(lesson: lesson, stepIndex: index, phase: phase, lineToMoveOn: lineToMoveOn)
  }

  package var shortPrompt: String {
    let machine: String = console.promptElsewhere ?? "$ "
    if isInPast || hasRewoundAsAsked || shownPause != nil { return console.pastMarker + machine }
    return isOnDetour ? Text("(free) ", "（自由操作）")[language] + machine : machine
  }

  package var mispredictedSteps: [String] { mispredictedIndexes.map { score.steps[$0].id } }

  package var heading: Heading? {
    guard phase != .complete || shownPause != nil else { return nil }
    let title: String? = lesson.text(in: language).step(lesson.steps[itemIndex].id)?.title
    return Heading(number: itemIndex + 1, title: title ?? "")
  }
  package var stepResults: [StepResult] { score.steps }
  /// True when the learner has asked to quit, or for another lesson.
  package var isOver: Bool { handover != nil }
  package var isElsewhere: Bool { console.isElsewhere || isOnDetour || isVisiting }
  package var isLookingBack: Bool {
    if case .paused = phase, walkState.stop?.position == console.timeline.position { return false }
    return console.isLookingBack
  }
  package mutating func drainFiles() -> [(path: String, bytes: [UInt8])] { console.drainFiles() }
  package var eventCount: Int { console.eventCount }

  package func isWhole(_ line: String) -> Bool {
    Self.table.find(line) != nil || confirmation != nil
      || isAsking && AnswerReader.isShrug(line) || console.isWhole(line)
      || reading(line) != .none
  }
  package var lineForInterrupt: String? { console.lineForInterrupt }
  package var rounds: Int { console.rounds }
  package var items: [ScoredItem] { keptScore.steps.map(\.item) }
  package mutating func digest() -> String { console.digest() }

  package var sessionSettings: SessionSettings {
    get {
      var current: SessionSettings = settings
      current.language = console.language
      current.columns = console.settings.columns
      current.isTerminal = console.settings.isTerminal
      current.isAccessible = console.settings.isAccessible
      return current
    }
    set {
      console.sessionSettings = newValue
      settings = newValue
    }
  }
}

extension Walkthrough: LessonSession {}
