import ClusterAPI
import Resources
import Simulation
import Tree

extension Scheduler {
  mutating func reportBound(_ pod: Object<Pod>, to node: String, _ effects: inout Effects) {
    let draft = EventDraft(
      object: pod, reason: "Scheduled",
      message: "Successfully assigned \(pod.key.text) to \(node)", isWarning: false)
    recorder.record(draft, from: pod.body.spec.schedulerName, &effects)
  }

  /// Reports a scheduling failure in an event and in the pod's status (`handleSchedulingFailure`).
  mutating func report(
    _ pod: Object<Pod>, _ verdict: Verdict, _ nomination: String?, _ effects: inout Effects
  ) {
    let message: String = verdict.message
    let draft = EventDraft(
      object: pod, reason: "FailedScheduling",
      message: Self.truncated(message), isWarning: true)
    recorder.record(draft, from: pod.body.spec.schedulerName, &effects)
    let condition = PodCondition(
      type: "PodScheduled", status: "False", reason: "Unschedulable", message: message)
    patchStatus(
      pod, condition: condition, nomination: nomination,
      rationale: Rationale(.unschedulable(verdict.objections)), &effects)
  }

  /// Truncates a message to the 1,024 bytes that an event's note allows (`truncateMessage`).
  static func truncated(_ message: String) -> String {
    if message.utf8.count <= 1024 { return message }
    return String(decoding: message.utf8.prefix(1020), as: UTF8.self) + " ..."
  }

  /// Writes a condition and a nominated node to the pod's status, if either has changed. A nil
  /// `nomination` leaves the current one, and an empty string clears it.
  func patchStatus(
    _ pod: Object<Pod>, condition: PodCondition?, nomination: String?, rationale: Rationale? = nil,
    _ effects: inout Effects
  ) {
    var status = pod.body.status
    if let condition {
      let known = status.condition(condition.type)
      if known?.status != condition.status || known?.reason != condition.reason
        || known?.message != condition.message
      {
        status.set(condition, at: Time(effects.now))
      }
    }
    if let nomination { status.nominatedNodeName = nomination }
    guard status != pod.body.status else { return }
    var metadata = pod.metadata
    metadata.resourceVersion = ""
    var body = pod.body
    body.status = status
    var request = Request(.update, Catalog.pods, namespace: pod.namespace, name: pod.name)
    request.subresource = "status"
    request.isStatusPatch = true
    request.user = .scheduler
    request.manager = "kube-scheduler"
    request.body = .record(Object(metadata, body))
    request.rationale = rationale
    effects.send(request, Ticket(0))
  }
}
