import Cluster
import Messages
import Resources

// Changes that only a Kubernetes Event reports, because no object's spec or status shows them.
extension ObjectChanges {
  /// Reasons of Warning Events that duplicate a status change.
  private static let redundantWarnings: [String] = [
    "BackOff", "Evicted", "Failed", "FailedScheduling", "NodeNotReady",
  ]
  /// Reasons of Normal Events that are still worth showing.
  private static let notableEvents: [String] = [
    "DeletingLoadBalancer", "EnsuringLoadBalancer", "ExternalProvisioning", "Provisioning",
    "UpdatedLoadBalancer", "WaitForFirstConsumer", "WaitForPodScheduled",
  ]

  var events: [VisibleChange] {
    guard let event = (write.new as? Object<ClusterEvent>)?.body else { return [] }
    let reason: String = event.reason
    let object: ObjectReference = event.involvedObject
    let isWarning: Bool = event.type == "Warning" && !Self.redundantWarnings.contains(reason)
    let isProbeKill: Bool = reason == "Killing" && probe != .none
    guard isWarning || isProbeKill || reason == "Pulling" || Self.notableEvents.contains(reason),
      let kind = reader.world.api.types.firstIndex(where: { $0.resource.kind == object.kind })
    else { return [] }
    let key = ObjectKey(object.namespace, object.name)
    let name: Text = Self.name(object.kind, key)
    let message: String = event.message.oneLine
    let source: String = event.source.component
    let actor: String =
      source.isEmpty || source == "kubelet"
      ? self.actor : ControllerName.allCases.first { $0.eventSource == source }?.name ?? source
    func change(_ what: VisibleChange.Kind, _ english: String, _ chinese: String) -> [VisibleChange]
    {
      // The pods of one controller differ only in their suffix.
      let group: String =
        kind == Catalog.pods ? key.name.split(separator: "-").dropLast().joined() : ""
      return [
        VisibleChange(
          what, Text(name: actor), Text(english, chinese), .object(kind: kind, key),
          key: (group.isEmpty ? key.name : group) + reason + probe.english)
      ]
    }
    if reason == "Unhealthy" {
      return change(
        .probeFailed, "runs the \(probe.english) probe of \(name.english), and it fails",
        "对 \(name.chinese) 执行\(probe.chinese)探针，探测失败"
      ).map { $0.because(Text(name: message)) }
    }
    if isProbeKill {
      return change(
        .killing, "kills the container of \(name.english), which failed its \(probe.english) probe",
        "终止 \(name.chinese) 的容器，因为\(probe.chinese)探针失败")
    }
    if case .pull(let image)? = entry.rationale?.fact {
      return change(
        .pulling, "pulls \(image) for \(name.english)", "为 \(name.chinese) 拉取镜像 \(image)")
    }
    return change(
      isWarning ? .warning : .event, "reports \(reason) for \(name.english): \(message)",
      "报告 \(name.chinese) 的 \(reason) 事件：\(message)")
  }

  /// The type of the probe that caused the write, or `Text.none` if no probe did.
  private var probe: Text {
    switch entry.rationale?.fact {
    case .probe(.liveness): Text("liveness", "存活")
    case .probe(.readiness): Text("readiness", "就绪")
    case .probe(.startup): Text("startup", "启动")
    default: .none
    }
  }
}
