import Cluster
import Console
import Simulation

/// Predicts whether a task's goals would be met if the learner only waited, by running a copy of
/// the world forward and sampling it.
package struct Outlook {
  /// The sample times, in seconds. The last exceeds the kubelet's longest back-off and an
  /// autoscaler's default stabilization window.
  private static let usualWaits: [Int] = [10, 20, 30, 60, 120, 240, 360]
  /// Outlasts a controller's longest retry delay, 1,000 seconds.
  private static let longWait: Int = 1_020
  /// When a result is checked again, in seconds after the last sample, to catch a crash-looping pod
  /// that happened to be up.
  private static let confirmations: [Int] = [25, 70]

  private let start: (time: Instant, events: Int)
  private var samples: [(seconds: Int, judged: JudgedState)] = []
  /// The time of the last sample, in seconds.
  private var horizon: Int = 0
  /// The state after the longest wait.
  package private(set) var end: JudgedState

  package init(_ judged: JudgedState) {
    start = (judged.console.world.now, judged.console.eventCount)
    end = judged.detached
    end.lastLine = "sleep"
    end.lastExit = 0
    // An exponential back-off is about as long as the failure has lasted, so only an old task can
    // need the long wait.
    let isOld: Bool = judged.beginning.console.world.now + .seconds(600) <= start.time
    for seconds in Self.usualWaits + (isOld ? [Self.longWait] : []) {
      end = advancing(end, to: seconds)
      horizon = seconds
      samples.append((seconds, end))
    }
  }

  /// Later states, in which a result that holds at `end` must still hold.
  package var laterStates: [JudgedState] {
    var judged: JudgedState = end
    return Self.confirmations.map { seconds in
      judged = advancing(judged, to: horizon + seconds)
      return judged
    }
  }

  /// A wait after which the checks hold and keep holding; nil if waiting is not enough.
  package func seconds(until checks: [Check]) -> Int? {
    guard checks.areMet(in: end), laterStates.allSatisfy({ checks.areMet(in: $0) }) else {
      return nil
    }
    var shortest: Int = horizon
    for sample in samples.dropLast().reversed() {
      guard checks.areMet(in: sample.judged) else { break }
      shortest = sample.seconds
    }
    return shortest
  }

  private func advancing(_ judged: JudgedState, to seconds: Int) -> JudgedState {
    var judged: JudgedState = judged
    // This bounds the work for a cluster under load.
    let budget: Int = 20_000 + 100 * seconds - (judged.console.eventCount - start.events)
    judged.console.run(toward: start.time + .seconds(Int64(seconds)), atMost: budget)
    return judged
  }
}
