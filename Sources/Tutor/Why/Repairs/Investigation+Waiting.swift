import Cluster
import Messages
import Simulation
import Snapshots

// Keeps `why` from asking for a fix when waiting is enough. An `Answer` is a chain of reasons from
// a symptom to its root. A `SubjectIdentity` finds the same subject again in a later state.
extension Investigation {
  /// The times, in seconds from now, at which a copy of the world is checked. The last ones outlast
  /// a long startup probe.
  private static let waits: [Int64] = [10, 30, 60, 120, 180, 240, 300, 360, 480, 600, 660]

  /// Runs a copy of the world forward. If the fault ends by itself, returns an answer that says how
  /// long that takes; otherwise returns nil.
  ///
  /// - Parameter followsEdit: True if the learner may have fixed the cause. If false, only a fault
  ///   with no known cause, or in a container that is still starting, is checked.
  mutating func wait(inPlaceOf answer: Answer, followsEdit: Bool) -> Answer? {
    guard answer.severity == .fault,
      followsEdit || !answer.isCause || isStarting(answer.root.subject)
    else { return nil }
    let things: [SubjectIdentity] = identities(in: answer)
    guard answers(about: things).contains(where: { $0.severity == .fault }) else { return nil }
    var future: Snapshot = snapshot
    var healthySince: Int64?
    for (earlier, seconds) in zip([0] + Self.waits, Self.waits) {
      future = future.later(by: .seconds(seconds - earlier))
      guard future.world.now >= world.now + .seconds(seconds) else { return nil }
      var investigation = Investigation(future)
      let isHealthy: Bool =
        things.allSatisfy { investigation.subject(of: $0) != nil }
        && investigation.answers(about: things).allSatisfy { $0.severity == .remark }
      healthySince = isHealthy ? healthySince ?? seconds : nil
      // Require 60 seconds of health, because a crashing container also looks healthy for a while.
      guard let healthySince, seconds >= healthySince + 60 else { continue }
      let symptom: Reason = answer.chain[0]
      let sentence = Text(
        "This ends by itself within \(healthySince) s: " + symptom.sentence.english,
        "这个现象会在 \(healthySince) 秒内自行消失：" + symptom.sentence.chinese)
      let command: String = "sleep \(healthySince)"
      let fix = Text("Change nothing, and run " + command, "不需要修改，运行 \(command) 即可")
      return Answer(chain: [
        Reason(symptom.subject, .symptom, sentence, severity: .waiting, fix: fix).fixed(by: command)
      ])
    }
    return nil
  }

  private func isStarting(_ subject: Reason.Subject) -> Bool {
    guard case .container(let place) = subject, let state = world.container(at: place)?.state else {
      return false
    }
    return state.isRunning && !state.isReady && state.restarts == 0
  }
}
