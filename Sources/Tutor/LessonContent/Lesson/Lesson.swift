import Cluster
import CourseFormat
import Judging
import Messages
import Pictures
import Snapshots

/// A decoded lesson: its starting world, its steps, and its text in each language.
package struct Lesson: Sendable {
  package let id: String
  /// The lesson's folder, such as `05-selectors`.
  package let folder: String
  /// The author increases this when steps change, so that outdated saved progress can be detected.
  package let version: Int
  package let title: Text
  /// One sentence for the course page.
  let summary: Text?
  /// A Markdown summary of the prerequisites, for a learner who has skipped them.
  package let primer: Text?
  /// Notices about features that are not simulated, shown when the lesson starts.
  let unsimulated: [Text]
  package let parts: [LessonPart]
  /// The IDs of the prerequisite lessons.
  package let needs: [String]
  package let start: LessonStart
  package let steps: [Step]
  /// The web view's scene for steps that neither name nor suggest one.
  let scene: SceneKind?
  /// The languages of `texts`; at least one.
  package let languages: [Language]
  package let texts: [LessonText]
  package let phrases: PhraseFile
  /// True if it was generated from a Killercoda or Katacoda scenario.
  package let isScenario: Bool
  /// The parsed `lesson.yaml`.
  package let definition: Entry

  package func text(in language: Language) -> LessonText {
    texts[languages.firstIndex(of: language) ?? 0]
  }

  package func index(of step: String) -> Int? { steps.firstIndex { $0.id == step } }
  /// The maximum score.
  package var possible: Int { steps.reduce(0) { $0 + $1.points } }
}

/// A decoded `world` field: the recipe for the world that a lesson, step, question or task starts
/// in.
package struct LessonStart: Sendable {
  package var setup = WorldSetup()
  /// The setup commands, which run before the session starts.
  package var lines: [String] = []
  /// The files to put on the machine that has the prompt.
  package var files: [(path: String, text: String, isExecutable: Bool)] = []
  var images: [CustomImage] = []
  /// The files that were skipped in the source folders of its images and URLs.
  package internal(set) var omissions: [WorldFolder.Omission] = []
  /// The machine that has the prompt and the files, if it is not the workstation.
  var promptHost: String?
  /// The objects that must exist after setup. A kind can start with `NAMESPACE:`.
  package var objects: [(kind: String, name: String)] = []
  /// The cache for the built world, and the key without its seed, commands and language.
  var cached: (cache: WorldCache, key: WorldCache.Key)?
}

/// One step of a lesson.
package struct Step: Sendable {
  package enum Kind: String, Sendable, CaseIterable { case text, walk, predict, question, task }

  package enum Content: Sendable {
    case text
    case walk(Walk)
    case predict(Question)
    case question(Question)
    case task(Task)
  }

  package let id: String
  package let kind: Kind
  package let points: Int
  /// The step's preconditions; if they do not hold, the world is repaired first.
  package let needs: [Check]
  /// The text's claims about the world at the start of the step.
  package let claims: [Check]
  /// The text's claims about the world at the end of the step.
  package let proves: [Check]
  package let content: Content
  /// A new world to start in; nil to continue in the previous step's world.
  package internal(set) var world: LessonStart?
  /// `fresh` or the name of a built-in world, if `world` was given by name.
  package let worldName: String?
  /// Hidden setup commands that run before the step, such as to break something.
  package let before: [String]
  /// Substrings that select the lines to highlight in the output that the step shows.
  package let marks: [String]
  /// The web view's scene, if the step names one.
  package let scene: SceneKind?
  /// What the picture shows, except at pauses that have their own.
  package let framing: Framing?
  /// What the picture shows once the step is done.
  package var result: Framing?
  /// True for `result: text`, which says that only a command's output shows the outcome.
  package var hasTextResult: Bool = false
  /// The subjects that the web page keeps in view, from this step to the end of its part.
  package var stage: Framing?
  /// The step's line number in `lesson.yaml`.
  package let line: Int?
  /// True for a placeholder that replaces a step which `kubestep check` cannot run, because the
  /// step or an earlier one has a problem.
  package let isStandIn: Bool
  /// True if the learner is to find a cause, which `why` then withholds until the step is over.
  package let isDiagnosis: Bool
  /// For a task that starts an incident, what to break and the faults to draw from.
  package internal(set) var incident: (url: WebAddress, faults: FaultTable)?
  package var expectations = Expectations()
  package var scripts = StepScripts()

  /// Empty unless the step is a walk.
  package var walkPauses: [Walk.Pause] {
    if case .walk(let walk) = content { walk.pauses } else { [] }
  }

  /// The author's commands, which take the world from the step's start to its intended end.
  package var lines: [String] {
    switch content {
    case .text: []
    case .walk(let walk): walk.lines
    case .predict(let question), .question(let question): question.experiment
    case .task(let task): task.solution
    }
  }
}
