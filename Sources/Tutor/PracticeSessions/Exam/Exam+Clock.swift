import Cluster
import Console
import Judging
import LessonContent
import Lessons
import Messages
import Scoring
import Simulation

/// Cluster time follows the exam's clock: before a command runs, the task's cluster catches up with
/// the time since its last command. Only recorded times count, so a replay is identical.
///
/// `stage` holds the open task's console and the exam's output.
extension Exam {
  /// One task's cluster clock.
  struct ClusterClock: Sendable {
    /// The exam's time at the last command, in milliseconds.
    var lastCommand: Int64
    /// The seconds by which the cluster has caught up so far; zero until the first command.
    var waited: Int = 0
    /// The milliseconds for which the task has been the open one.
    var timeSpent: Int64 = 0
    /// True if the task's commands are ignored, to replay another task quickly.
    var isSkipped: Bool = false
  }

  /// A command that waits for its cluster to catch up.
  struct Wait: Sendable {
    let line: String
    let end: Instant
    /// The process that was reading input when the command was typed, such as a container's shell.
    let reader: Int?
  }

  /// The longest gap in seconds. It outlasts the kubelet's five-minute back-off and a node's
  /// default eviction delay.
  private static let longestGap: Int = 360
  /// After the clusters have caught up by this many seconds in total, each gap is limited to
  /// `lateGap` seconds, which bounds the cost of a replay.
  private static let allowance: Int = 7_200
  private static let lateGap: Int = 20
  /// The maximum number of events in one gap, for a cluster under load.
  private static let maximumEvents: Int = 50_000
  /// The maximum simulated time for one command, such as `sleep`.
  static let longestCommand: Milliseconds = .seconds(900)

  private func seconds(since clock: ClusterClock) -> Int {
    Int(clamping: (now - clock.lastCommand) / 1_000)
  }

  /// The seconds by which all clusters have caught up.
  private var clusterSeconds: Int { clocks.reduce(0) { $0 + $1.waited } }

  package var examStatus: ExamStatus? {
    ExamStatus(
      minutes: minutes, passMark: passMark, seed: seed,
      clusterSeconds: clusterSeconds,
      verdict: isOver ? verdict : nil)
  }

  /// The results that the current clusters would earn if the time ran out now.
  package var itemsAtTimeLimit: [ScoredItem] {
    guard !isOver else { return items }
    var exam: Exam = self
    exam.stage.isHeadless = true
    exam.setElapsedTime(to: Int64(minutes + 1) * 60_000)
    exam.end()
    return exam.items
  }

  /// Schedules a command to run after the cluster has caught up. The gap is at least one second,
  /// even for input from a file.
  mutating func schedule(_ line: String) {
    let limit = clusterSeconds < Self.allowance ? Self.longestGap : Self.lateGap
    let gap = min(max(1, seconds(since: clocks[current])), limit)
    clocks[current].lastCommand = now
    clocks[current].waited += gap
    stage.buildWorld()
    let world = stage.console.world
    wait = Wait(line: line, end: world.now + .seconds(Int64(gap)), reader: world.reader)
  }

  package var rounds: Int { waitRounds + (wait == nil ? stage.foreground.rounds : 0) }

  /// Runs a batch of events: first those of the catch-up, and then those of the command. Starting
  /// the command counts as one round.
  package mutating func advance(events limit: Int) -> Advance {
    guard let wait else { return stage.advance(events: limit) }
    let allowed: Int = min(limit, Self.maximumEvents - 1 - waitRounds)
    let count: Int = stage.console.run(toward: wait.end, atMost: allowed)
    waitRounds += count
    if count < limit {
      waitRounds += 1
      run(wait)
    }
    return .running
  }

  private mutating func run(_ wait: Wait) {
    self.wait = nil
    stage.console.takeBackgroundOutput()
    stage.collect()
    guard wait.reader != nil, stage.console.world.reader != wait.reader else {
      return stage.begin(wait.line)
    }
    // The command was meant for a container, and must not run on another machine.
    stage.begin("")
    stage.say(
      .note,
      Text(
        "The shell ended while you were typing, so the command did not run.",
        "输入期间 Shell 已退出，这条命令没有执行。"))
  }

  package mutating func interrupt() {
    if wait.take() == nil, stage.running.take() == nil { return }
    stage.console.interrupt()
    stage.collect()
  }

  /// Judges a task's marks on its cluster, allowing time for back-offs if the task had a command.
  func marks(ofTask index: Int, in console: Console) -> Judgment {
    let assignment = tasks[index].assignment
    var console = console
    console.closeShells()
    guard clocks[index].waited > 0 else { return assignment.judged(in: console, atRest: true) }
    return assignment.lastingMarks(in: console)
  }
}
