import Cluster
import Messages
import Resources
import Simulation
import Snapshots

extension Investigation {
  /// Why a command failed, unless a request or Docker explains it.
  func commandReasons(of line: EndedLine) -> [Reason] {
    let inside: [Reason] = execReasons(of: line)
    guard inside.isEmpty else { return inside }
    let stated: [Reason] = line.process.reasons.reversed().filter { $0.severity > .remark }
    let errors = line.errors.split(separator: "\n").filter {
      !$0.hasPrefix("command terminated") && !$0.hasSuffix("--help' for more information")
    }
    // Without an error message, the exit code is the command's answer, as for grep or test.
    guard let error = errors.last(where: { $0.lowercased().hasPrefix("error") }) ?? errors.last
    else { return [] }
    // A wrapped error ends with its cause.
    let shown: String = error.count > 160 ? "\(error.prefix(50))…\(error.suffix(110))" : "\(error)"
    let sentence = Text("The command failed: \(shown)", "命令失败：\(shown)")
    let causes: [Reason] = stated.filter { !$0.isSymptom }
    return causes.isEmpty
      ? [Reason(.command, .symptom, sentence).blocked(by: stated.flatMap(\.blockers))] : causes
  }

  /// The program behind a request to the API server, which may have come over HTTP.
  private func sender(of event: EventID) -> Process? {
    for id in sequence(first: event, next: { self.world.journal.cause(of: $0) }).prefix(300) {
      switch world.journal[id]?.signal.body {
      case .resume(let pid)?, .wake(.process(let pid), _)?, .response(_, .process(let pid), _)?:
        if case .exchange? = world.process(pid)?.role { continue }
        return world.process(pid)
      default: continue
      }
    }
    return nil
  }

  /// Why a binding grants nothing, or why a pod's own program is forbidden to do something.
  func accessReasons(of record: any Record) -> [Reason] {
    guard let pod = record as? Object<Pod> else {
      return Authorizer(world.api.store).reasons(ofBinding: record)
    }
    guard let (request, response, event) = world.api.denials[pod.uid], let event,
      let role = sender(of: event)?.role, role != .typed
    else { return [] }
    let sentence = Text("\(pod.title) gets Forbidden from the API", "\(pod.title) 的 API 请求被拒绝")
    let symptom = Reason(
      .init(pod), .symptom, sentence, evidence: [.kubectl("logs " + pod.name, in: pod.namespace)])
    return world.api.reasons(for: request, response, at: world.now).map { symptom.because($0) }
  }
}
