import Console
import CourseFormat
import LessonContent
import Lessons
import Narration
import Pictures
import Snapshots
import Tree

/// Checks that the web page's pictures show what their steps and pauses are about.
///
/// An author lists subjects, such as `pod/web`, in the fields `picture`, `result` (shown after the
/// step) and `stage` (kept in view). Each list is a `Framing`. `Focus` is what the current screen
/// should draw, and `Illustrator` finds it in the world. `checkPicture` runs at every screen and
/// records what was found in `drawnSubjects`; `checkPictureSubjects` reports the rest at the end.
extension LessonProof {
  /// The picture that the web page draws before a prediction is answered.
  struct AskedPicture {
    let index: Int
    let pause: Walk.Pause?
    let drawing: Value
  }

  /// Replaces the pause's ID in a key of `drawnSubjects`, for the picture of a step's result.
  private static let resultKey: String = "(result)"

  /// - Parameter walkthrough: the lesson at one of the step's screens.
  mutating func checkPicture(_ walkthrough: Walkthrough) {
    let step: Step = walkthrough.step
    let pause: Walk.Pause? = walkthrough.currentPause
    let focus: Focus = walkthrough.focus
    let illustrator = Illustrator(walkthrough.console.snapshot, focus)
    let isResult: Bool = walkthrough.showsResult && step.result != nil
    // A pause without its own picture shows the step's, whose key is empty.
    let key: String =
      if isResult { Self.resultKey } else if let pause, pause.framing != nil { pause.id } else {
        ""
      }
    if walkthrough.language == lesson.languages.first { compareWithQuestion(walkthrough) }
    for subject in focus.framing?.subjects ?? [] where illustrator.finds(subject) {
      drawnSubjects.insert([step.id, key, subject.word])
    }
    for subject in focus.stage.subjects ?? []
    where !drawnSubjects.contains([subject.word]) && illustrator.finds(subject) {
      drawnSubjects.insert([subject.word])
    }
    // At a pause, the picture must include the object whose change caused the pause.
    guard let pause, let subject = focus.subject else { return }
    let scene: SceneKind = walkthrough.namedScene ?? .focus
    guard !illustrator.framesSubject || !walkthrough.console.snapshot.draws(subject, in: scene)
    else {
      return
    }
    // A lesson that predates the `picture` field may name any scene, so a step's scene that omits
    // the subject is reported only in the built-in course.
    fail(
      as: illustrator.framesSubject && pause.scene == nil ? .course : .error,
      line(of: pause, in: step),
      "\(step.id), pause \(pause.id): the picture does not show the pause's subject, \(subject.name)"
    )
  }

  /// A pause's subjects must exist at that pause, and a step's on at least one of its screens.
  mutating func checkPictureSubjects() {
    for step in lesson.steps {
      for subject in step.result?.subjects ?? []
      where !drawnSubjects.contains([step.id, Self.resultKey, subject.word]) {
        fail(step.line, "\(step.id): nothing matches \(subject.word) in result")
      }
      for subject in step.stage?.subjects ?? [] where !drawnSubjects.contains([subject.word]) {
        fail(step.line, "\(step.id): nothing matches \(subject.word) in stage")
      }
      for pause in [nil] + step.walkPauses as [Walk.Pause?] {
        for subject in (pause.map(\.framing) ?? step.framing)?.subjects ?? []
        where !drawnSubjects.contains([step.id, pause?.id ?? "", subject.word]) {
          fail(
            pause.map { line(of: $0, in: step) } ?? step.line,
            "\(step.id): nothing matches \(subject.word) in picture")
        }
      }
    }
  }

  /// Warns if answering a prediction leaves its picture as it was.
  private mutating func compareWithQuestion(_ walkthrough: Walkthrough) {
    let step: Step = walkthrough.step
    let pause: Walk.Pause? = walkthrough.currentPause
    // Compare once the answer is revealed, at the step's end or at its next pause.
    if let asked = askedPicture, !step.hasTextResult, asked.index == walkthrough.index,
      walkthrough.phase == .over || asked.pause?.id != pause?.id,
      asked.drawing == drawing(of: walkthrough)
    {
      let name: String = step.id + (asked.pause.map { ", pause " + $0.id } ?? "")
      let field: String = pause == nil ? "result" : "the next pause's picture"
      fail(
        as: .advice, asked.pause.map { line(of: $0, in: step) } ?? step.line,
        "\(name): the picture is the same before and after the answer; show the outcome with \(field)"
      )
    }
    // Remember the picture while a prediction is open. A plain question changes nothing.
    askedPicture =
      walkthrough.isAsking && step.kind != .question
      ? AskedPicture(index: walkthrough.index, pause: pause, drawing: drawing(of: walkthrough))
      : nil
  }

  /// The data that the page draws at this screen, in a form that can be compared.
  private func drawing(of walkthrough: Walkthrough) -> Value {
    let snapshot: Snapshot = walkthrough.console.snapshot
    let scene: SceneKind? = walkthrough.namedScene ?? lesson.scene(ofStep: walkthrough.index)
    if scene == .focus {
      var tree: Value = [:]
      Illustrator(snapshot, walkthrough.focus).graph.write(to: &tree)
      return tree
    }
    if scene == .packet || walkthrough.console.debugger.traceWalk != nil {
      return snapshot.packetScene
    }
    let scenes: Scenes = snapshot.scenes(since: nil, isAboutDocker: false)
    return .array([scenes.cluster.tree, scenes.objects.tree])
  }

  private func line(of pause: Walk.Pause, in step: Step) -> Int? {
    entry(of: step)["pauses"]?.items.first { $0["id"]?.value.brief == pause.id }?.line ?? step.line
  }
}
