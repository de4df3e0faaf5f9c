import Console
import LessonContent
import Messages
import Narration
import Timeline

/// The `previous` command, which shows earlier pauses with the cluster as it was. Like free play,
/// it changes neither the score nor the current step.
extension Walkthrough {
  /// A point at which the lesson has waited for the learner.
  package struct PastPause: Sendable {
    let index: Int
    let phase: StepPhase
    let console: Console
    /// The output on arrival; empty after a headless replay.
    let spans: [Span]
  }

  /// Adds the current point to `pastPauses` if it is new.
  ///
  /// - Parameter start: the index of the first pending span of its output.
  mutating func keepPause(printedFrom start: Int) {
    console.settings.hidesCauses = isDiagnosing
    guard !isOnDetour, !isVisiting, runningLine == nil, phase != .complete else { return }
    if let last = pastPauses.last, last.index == index, last.phase == phase { return }
    // A step that is reset reaches its pauses again, so drop those after this one.
    if let again = pastPauses.firstIndex(where: { $0.index == index && $0.phase == phase }) {
      return pastPauses.removeSubrange((again + 1)...)
    }
    pastPauses.append(
      PastPause(
        index: index, phase: phase, console: console,
        spans: Array(pendingSpans.dropFirst(start))))
  }

  /// True if the learner has rewound to before the lesson's position. It is false if a pause asked
  /// for the rewind, because that pause's text says that Enter continues.
  package var isInPast: Bool {
    if let trace = console.debugger.traceWalk {
      return trace.isStartedByLesson && trace.position < walkState.hop
    }
    return isLookingBack && shownPause == nil && !hasRewoundAsAsked
  }

  package var hasRewoundAsAsked: Bool {
    waitingPause == nil && currentPause?.inspection?.command == "rewind" && shownPause == nil
      && isLookingBack
  }

  /// Handles Enter after a rewind. In a walk, the present is the walk's pause.
  mutating func returnToPresent() {
    let isAtStop: Bool =
      currentPause != nil && walkState.stop?.branch == console.timeline.branchIndex
    let stopPosition: TimelinePosition? = isAtStop ? walkState.stop?.position : nil
    console.timeline.go(to: stopPosition ?? console.timeline.branch.tip)
    say(.note, Text("(You're back in the present.)", "（已回到现在。）"))
    if !isOnDetour { showPause() }
  }

  mutating func showPreviousPause() {
    guard shownPause != nil || !isOnDetour && !isVisiting else {
      return refuse(Message("Type `return` first to go back to the lesson.", "请先输入 `return` 回到课程。"))
    }
    // The last entry is the current screen, except after the lesson is complete.
    let current: Int = shownPause ?? pastPauses.count - (phase == .complete ? 0 : 1)
    let target: Int = current - 1
    guard target >= 0 else { return say(.note, Text("(This is the first pause.)", "（前面没有内容了。）")) }
    show(pastPause: target)
  }

  /// Handles Enter at an earlier pause: shows the following one, and finally returns to the
  /// present.
  mutating func showNextPause(after shown: Int) {
    if shown + (phase == .complete ? 1 : 2) < pastPauses.count {
      return show(pastPause: shown + 1)
    }
    resumeAfterPastPauses()
  }

  /// Restores the present console, if an earlier pause is on the screen.
  mutating func leavePastPause() {
    guard case .pastPause(_, let present)? = detour else { return }
    restoreConsole(to: present)
    detour = nil
  }

  mutating func resumeAfterPastPauses() {
    leavePastPause()
    resumeTrace()
    if phase == .complete { return sayComplete() }
    if let present = pastPauses.last { reprint(present) }
  }

  private mutating func show(pastPause number: Int) {
    detour = .pastPause(number, from: detour?.savedConsole ?? console)
    restoreConsole(to: pastPauses[number].console)
    console.settings.isManual = false
    console.debugger.pause = nil
    reprint(pastPauses[number], isPast: true)
    say(
      .note,
      Message(
        "(Earlier pause. Press Enter to move forward, or type `return` to resume.)",
        "（正在回看。按回车向前；输入 `return` 回到原来的位置。）", role: .instruction))
  }

  private mutating func reprint(_ pause: PastPause, isPast: Bool = false) {
    guard !isHeadless else { return }
    var spans = pause.spans
    if spans.isEmpty || pause.console.language != language {
      var copy = self
      copy.index = pause.index
      copy.phase = pause.phase
      copy.pendingSpans = []
      copy.showOpening()
      spans = copy.pendingSpans
    }
    // The closing notes tell the learner what to type, which no longer applies.
    while isPast, spans.last?.style == .note { spans.removeLast() }
    pendingSpans += spans
  }
}
