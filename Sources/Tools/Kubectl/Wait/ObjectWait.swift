import Cluster
import Simulation
import Tree

/// Waits until one object meets a condition, with a list followed by a watch.
package struct ObjectWait: Sendable {
  package enum Outcome: Sendable {
    case met(Value)
    /// The object did not exist to begin with, which satisfies a wait for deletion.
    case gone
    case problem(Problem)
  }

  let target: Target
  let condition: WaitCondition
  let timeout: GoDuration

  init(target: Target, condition: WaitCondition, time: GoDuration) {
    self.target = target
    self.condition = condition
    self.timeout = time
  }

  package func run(_ kubectl: inout KubectlSession) throws(Halt) -> Outcome {
    let deadline = kubectl.system.now() + timeout.waitingTime
    var list = Request(.list, target.kind, namespace: target.namespace)
    list.fieldSelector = "metadata.name=" + target.name
    let response = try kubectl.request(list)
    if let status = response.failure { return .problem(.status(status)) }
    guard case .list(let found) = response.body else { return .gone }
    let uid = target.record?.uid
    let record = found.records.first { uid == nil || $0.uid == uid }
    if let record {
      if try isMet(record.tree) { return .met(record.tree) }
    } else {
      switch condition {
      case .delete: return target.record.map { .met($0.tree) } ?? .gone
      case .create: break
      default: return .problem(.status(.notFound(target.resource, target.name)))
      }
    }
    if timeout.nanoseconds == 0 { return timedOut() }
    list.verb = .watch
    list.resourceVersion = found.resourceVersion
    let watchResponse = try kubectl.request(list)
    guard case .watching(let watch) = watchResponse.body else {
      return .problem(.message("cannot watch \(target.resource.groupResource)"))
    }
    var last = record?.tree
    while let event = try kubectl.system.nextEvent(watch, until: deadline) {
      if event.type == .deleted {
        guard case .delete = condition else { continue }
        if uid == nil || event.record.uid == uid { return .met(last ?? event.record.tree) }
      } else {
        last = event.record.tree
        if try isMet(event.record.tree) { return .met(event.record.tree) }
      }
    }
    kubectl.system.explain(blockedBy: target.subject)
    return timedOut()
  }

  private func isMet(_ tree: Value) throws(Halt) -> Bool { try condition.holds(for: tree) }

  private func timedOut() -> Outcome {
    if case .create = condition { return .problem(.message("timed out waiting for the condition")) }
    return .problem(
      .message(
        "timed out waiting for the condition on \(target.resource.plural)/\(target.name)"))
  }
}
