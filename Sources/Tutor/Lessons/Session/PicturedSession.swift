import Cluster
import LessonContent
import Narration
import Pictures
import Simulation
import Snapshots

/// What the picture beside a session shows, and what it must not give away.
package protocol PicturedSession: RunningSession {
  /// The picture for the step or the pause on the screen.
  var focus: Focus { get }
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

extension PicturedSession {
  package var focus: Focus { Focus() }
  package var namedScene: SceneKind? { nil }
  package var isOnDetour: Bool { false }
  package var showsResult: Bool { false }
  package var hidesTraffic: Bool { false }
  package var hidesStream: Bool { false }
  package var goalTraffic: GoalTraffic? { nil }
  package var lacksSubject: Bool { false }
  package var shownWalkPause: Walk.Pause? { nil }
  package var pausedChange: (change: VisibleChange, unseen: [VisibleChange])? { nil }
  package var walkStart: Instant? { nil }
  package var beforeAutostart: (any Session)? { nil }
}
