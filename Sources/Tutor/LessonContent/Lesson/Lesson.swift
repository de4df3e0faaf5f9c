import Cluster
import CourseFormat
import Judging
import Messages
import Pictures
import Snapshots

/// A conversation at a running machine: a world, and steps that say, show, ask and set tasks.
package struct Lesson: Sendable {
  package let id: String
  /// The folder, `05-selectors`.
  package let folder: String
  /// Raised when steps change, so that saved progress can tell.
  package let version: Int
  package let title: Text
  /// One sentence for the course page.
  let summary: Text?
  /// Markdown that stands in for the lessons in `needs`.
  package let primer: Text?
  /// What the learner is told at the start about things that the model lacks.
  let unsimulated: [Text]
  package let parts: [LessonPart]
  /// Ids of the lessons that this one leans on.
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
  package var possible: Int { steps.reduce(0) { $0 + $1.points } }
}

/// The world in which a lesson begins.
package struct LessonStart: Sendable {
  package var setup = WorldSetup()
  /// Lines that are typed before the learner comes.
  package var lines: [String] = []
  /// Files of the lesson's folder that the learner finds at hand.
  package var files: [(path: String, text: String, isExecutable: Bool)] = []
  var images: [OwnImage] = []
  /// What was left out of the folders of its images and URLs.
  package internal(set) var omissions: [WorldFolder.Omission] = []
  /// The machine that has the prompt and the files, if it is not the workstation.
  var promptHost: String?
  /// Objects that must be there in the end: kind and name.
  package var objects: [(kind: String, name: String)] = []
  /// Where the built world is kept, and under which key.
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
  /// What a correct prediction earns in transcripts of release 0.2.0.
  package let legacyPredictionPoints: Int
  /// The step's preconditions; if they do not hold, the world is repaired first.
  package let needs: [Check]
  /// The text's claims about the world at the start of the step.
  package let claims: [Check]
  /// The text's claims about the world at the end of the step.
  package let proves: [Check]
  package let content: Content
  /// The fresh world that the step begins in, where it is not the one before it left.
  package internal(set) var world: LessonStart?
  /// `fresh` or the name of a built-in world, if `world` was given by name.
  package let worldName: String?
  /// Lines that are typed before the step begins, without the learner seeing them: what is broken in it.
  package let before: [String]
  /// Parts of the key lines in the output that the step shows.
  package let marks: [String]
  /// The web view's scene, if the step names one.
  package let scene: SceneKind?
  /// What the picture shows, except at pauses that have their own.
  package let framing: Framing?
  /// What it shows once the step is done.
  package var result: Framing?
  /// True for `result: text`, which says that only a command's output shows the outcome.
  package var hasTextResult: Bool = false
  /// What a page keeps around the pictures, from this step to the end of its part.
  package var stage: Framing?
  /// Where the step stands in `lesson.yaml`.
  package let line: Int?
  /// True if it only holds the place of a step that `check` cannot run, because of a problem in the log.
  package let isStandIn: Bool
  /// True if the learner is to find a cause, which `why` then withholds until the step is over.
  package let isDiagnosis: Bool
  package var expectations = Expectations()
  package var scripts = StepScripts()

  /// Empty unless the step is a walk.
  package var walkPauses: [Walk.Pause] {
    if case .walk(let walk) = content { walk.pauses } else { [] }
  }

  /// The lines that bring the world from the step's beginning to its end as the lesson means it.
  package var lines: [String] {
    switch content {
    case .text: []
    case .walk(let walk): walk.lines
    case .predict(let question), .question(let question): question.experiment
    case .task(let task): task.solution
    }
  }
}
