import Console
import Judging
import Messages
import Resources
import Simulation
import Timeline
import Why

/// A fault in the learner's own application, which has been proven to break it and to be repairable.
package struct Incident: Sendable {
  package let fault: IncidentFault
  package let customer: Customer
  /// The outcome of a request at the start.
  package let symptom: Reply
  /// Holds once the customer gets the same responses as before.
  package let recovery: Check
  /// The fault's repair, and the wait that it needed from the start.
  package let solution: [String]
  /// The console before the fault, with the administrator's credentials.
  @Shared var healthy: Console
  /// The console at the start. Its history begins after the fault.
  @Shared package var broken: Console

  /// The shared guards, whose baseline is the world before the fault and not the broken one.
  package var guards: SharedGuards {
    SharedGuards(.guarded, solutions: [[]], start: DeferredConsole { [self] in healthy }) {
      JudgedState($0)
    }
  }

  /// The incident as a lesson's task. A hint's ID is its index in the fault's hints.
  package var task: Task {
    let url: String = customer.url.text
    let goal = Goal(
      Text("Requests for \(url) get the same responses as before.", "对 \(url) 的请求恢复为原来的响应。"),
      checks: [recovery])
    let hints: [Task.Hint] = fault.hints.indices.map {
      Task.Hint(id: String($0), when: [], isPrompt: false, isFree: false)
    }
    return Task(goal: goal, hints: hints, solution: solution)
  }

  /// What `why` says about the symptom at the start, when it is allowed to.
  package var explanation: Answer? {
    var copy: Console = broken
    copy.settings.hidesCauses = false
    copy.closeShells()
    return JudgedState(copy).cause(ofLine: customer.line(in: copy), mayBlameIt: true)?.answer
  }

  /// The seconds that must pass until the customer is served again; nil if waiting does not help.
  package func neededWait(in console: Console) -> Int64? { recovery.neededWait(in: console) }
}

extension Check {
  /// In seconds. The last outlasts the kubelet's longest back-off.
  private static let waits: [Int64] = [0, 10, 30, 60, 120, 360]

  func neededWait(in console: Console) -> Int64? {
    var copy: Console = console
    copy.restartTimeline()
    let start: Instant = copy.world.now
    return Self.waits.first { seconds in
      copy.pass(until: start + .seconds(seconds))
      return [self].allHold(in: JudgedState(copy))
    }
  }
}

extension Console {
  /// Advances simulated time to `end`. A busy cluster stops earlier, at the limit on events.
  package mutating func pass(until end: Instant) { run(toward: end, atMost: 200_000) }
}
