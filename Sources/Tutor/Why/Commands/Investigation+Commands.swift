import Cluster
import Messages
import Resources
import Simulation
import Snapshots

// Explains, for `why`, a finished command line that failed, and API requests that RBAC forbids. A
// command may record `Reason`s on its process as it runs. A symptom is a reason that names no
// cause, and its blockers are the subjects to investigate next.
extension Investigation {
  /// Explains a command's failure from its own recorded reasons or its error message. This is the
  /// fallback when no request or Docker operation explains it.
  func commandReasons(of line: EndedLine) -> [Reason] {
    let inContainer: [Reason] = execReasons(of: line)
    guard inContainer.isEmpty else { return inContainer }
    let stated: [Reason] = line.process.reasons.reversed().filter { $0.severity > .remark }
    let errors = line.errors.split(separator: "\n").filter {
      !$0.hasPrefix("command terminated") && !$0.hasSuffix("--help' for more information")
    }
    // Without an error message, a nonzero exit code is an ordinary result, as for `grep` or `test`.
    guard let error = errors.last(where: { $0.lowercased().hasPrefix("error") }) ?? errors.last
    else { return [] }
    // Keep the end of a long message, because a wrapped error ends with its cause.
    let shown: String = error.count > 160 ? "\(error.prefix(50))…\(error.suffix(110))" : "\(error)"
    let sentence = Text("The command failed: \(shown)", "命令失败：\(shown)")
    let causes: [Reason] = stated.filter { !$0.isSymptom }
    return causes.isEmpty
      ? [Reason(.command, .symptom, sentence).blocked(by: stated.flatMap(\.blockers))] : causes
  }

  /// Returns the process that sent a request to the API server. It skips the helper process that
  /// carries a request sent over HTTP.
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

  /// Explains why a role binding grants nothing, or why the API server forbids a request from a
  /// pod's own program.
  func accessReasons(of record: any Record) -> [Reason] {
    guard let pod = record as? Object<Pod> else {
      return Authorizer(world.api.store).reasons(ofBinding: record)
    }
    // Report the pod's last denied request, unless the learner typed the command that sent it.
    guard let (request, response, event) = world.api.denials[pod.uid], let event,
      let role = sender(of: event)?.role, role != .typed
    else { return [] }
    let sentence = Text("\(pod.title) gets Forbidden from the API", "\(pod.title) 的 API 请求被拒绝")
    let symptom = Reason(
      .init(pod), .symptom, sentence, evidence: [.kubectl("logs " + pod.name, in: pod.namespace)])
    return world.api.reasons(for: request, response, at: world.now).map { symptom.because($0) }
  }
}
