import Cluster
import Messages
import Simulation
import Snapshots

extension Investigation {
  /// The seconds after which a copy of the world is examined. The last ones outlast a long startup probe.
  private static let waits: [Int64] = [10, 30, 60, 120, 180, 240, 300, 360, 480, 600, 660]

  /// Replaces a fault that ends by itself with the time that this takes.
  ///
  /// - Parameter followsEdit: true if the learner may have fixed the cause. Otherwise, only a fault without a known
  ///   cause or in a container that is still starting is tried.
  mutating func wait(inPlaceOf answer: Answer, followsEdit: Bool) -> Answer? {
    guard answer.severity == .fault,
      followsEdit || !answer.isCause || isStarting(answer.root.subject)
    else { return nil }
    let things: [Thing] = things(in: answer)
    guard answers(about: things).contains(where: { $0.severity == .fault }) else { return nil }
    var future: Snapshot = snapshot
    var healthySince: Int64?
    for (earlier, seconds) in zip([0] + Self.waits, Self.waits) {
      future = future.later(by: .seconds(seconds - earlier))
      guard future.world.now >= world.now + .seconds(seconds) else { return nil }
      var then = Investigation(future)
      let isHealthy: Bool =
        things.allSatisfy { then.subject(of: $0) != nil }
        && then.answers(about: things).allSatisfy { $0.severity == .remark }
      healthySince = isHealthy ? healthySince ?? seconds : nil
      // A crashing container also looks healthy for a while.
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
