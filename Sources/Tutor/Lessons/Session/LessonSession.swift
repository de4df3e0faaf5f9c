import Cluster
import Console
import LessonContent
import Messages
import Narration
import Pictures
import Scoring
import Simulation
import Snapshots
import TranscriptFormat

/// What only a lesson has: steps, pauses and a picture that follows them.
package protocol LessonSession: Session {
  /// True when a lesson was opened at one step, apart from the learner's progress.
  var isStudying: Bool { get }
  /// The learner's request to switch to another session or to quit.
  var handover: Handover? { get }
  /// The list of lessons with the learner's saved progress; nil if the session is waiting for a
  /// different input.
  func lessonList(_ saved: [String: CourseList.Progress]) -> String?
  var lessonPosition: LessonPosition? { get }
  /// The current step's task, which for an incident is known only once the step has begun.
  var currentTask: Task? { get }
  var stepResults: [StepResult] { get }
  /// The IDs of the scored steps whose solution has been shown.
  var viewedSolutions: [String] { get }
  /// A wrong prediction at a walk's pause that the last line revealed.
  var missedGuess: MissedGuess? { get }
  /// The IDs of the steps with a wrong prediction.
  var mispredictedSteps: [String] { get }
  /// The first goal or guard of a lesson's open task that fails.
  var failedGoal: Text? { get }
  /// The lesson step that the next input belongs to.
  var stepID: String? { get }
  /// Skips to the step that a recorded input belongs to. Returns false if that step is over or
  /// unknown.
  mutating func skipAhead(to id: String) -> Bool
  /// Takes a lesson's steps in the order that a transcript recorded.
  mutating func follow(_ ids: [String])
  var isPredictingAtPause: Bool { get }
  /// The question to ask first if the line skips a task that can still earn points.
  func warning(beforeSkip line: String) -> Text?
  /// The open question's options. For a typed answer, the right one and the common wrong ones.
  var likelyAnswers: [String] { get }
  /// The wording of the open question, without its choices.
  var openQuestion: String? { get }
  /// True if the course content anticipates the line, which led from `earlier` to this state. Copy
  /// detection ignores such lines.
  func anticipates(_ line: String, after earlier: any Session) -> Bool
  /// The work that a replay skips; nil for a session that has none to skip.
  var shortcuts: ReplayShortcuts? { get set }
  /// The scene that a web page should show; nil to choose one by default.
  var namedScene: SceneKind? { get }
  /// True while the learner is away from the lesson's state, in free play or at an earlier pause.
  var isOnDetour: Bool { get }
  /// True if the step on the screen is done, and its picture may show the outcome.
  var showsResult: Bool { get }
  /// True while a picture of requests could give away an answer.
  var hidesTraffic: Bool { get }
  /// True while the counts and responses of many requests could give away an answer or a cause.
  var hidesStream: Bool { get }
  /// The requests that the goals of the task on the screen send.
  var goalTraffic: GoalTraffic? { get }
  /// True at a lesson's question that has nothing to draw.
  var lacksSubject: Bool { get }
  /// The walk's pause that is on the screen.
  var shownWalkPause: Walk.Pause? { get }
  /// At a walk's pause: its change, and the later changes of the same event, which the learner has
  /// not seen yet.
  var pausedChange: (change: VisibleChange, unseen: [VisibleChange])? { get }
  /// At a walk's pause, the simulated time at which the walk started.
  var walkStart: Instant? { get }
  /// The session as it was before the current walk, if that walk starts automatically.
  var beforeAutostart: (any Session)? { get }
}

extension LessonSession {
  package var asLesson: (any LessonSession)? {
    get { self }
    set { self = newValue as? Self ?? self }
  }
}
