import Resources

// Events that a kubelet records about its node.
extension Kubelet {
  mutating func recordSchedulabilityEvent(_ node: Object<Node>, _ effects: inout Effects) {
    guard node.spec.unschedulable != reports.wasUnschedulable else { return }
    reports.wasUnschedulable = node.spec.unschedulable
    recordEvent(node.spec.unschedulable ? "NodeNotSchedulable" : "NodeSchedulable", node, &effects)
  }

  mutating func recordConditionEvents(
    _ old: [NodeCondition], _ new: [NodeCondition], _ node: Object<Node>, _ effects: inout Effects
  ) {
    for condition in new {
      guard let before = old.first(where: { $0.type == condition.type }),
        before.status != condition.status
      else { continue }
      let isTrue = condition.status == "True"
      switch condition.type {
      case "MemoryPressure":
        recordEvent(
          isTrue ? "NodeHasInsufficientMemory" : "NodeHasSufficientMemory", node, &effects)
      case "DiskPressure":
        recordEvent(isTrue ? "NodeHasDiskPressure" : "NodeHasNoDiskPressure", node, &effects)
      case "PIDPressure":
        recordEvent(isTrue ? "NodeHasInsufficientPID" : "NodeHasSufficientPID", node, &effects)
      case "Ready": recordEvent(isTrue ? "NodeReady" : "NodeNotReady", node, &effects)
      default: break
      }
    }
  }

  /// Records the node events of a kubelet's startup.
  mutating func recordStartupEvents(_ effects: inout Effects) {
    guard let node = reports.machine else { return }
    recordEvent("Starting", "Starting kubelet.", node, &effects)
    recordEvent(
      "NodeAllocatableEnforced", "Updated Node Allocatable limit across pods", node, &effects)
    for reason in ["NodeHasSufficientMemory", "NodeHasNoDiskPressure", "NodeHasSufficientPID"] {
      recordEvent(reason, node, &effects)
    }
  }

  private mutating func recordEvent(
    _ reason: String, _ node: Object<Node>, _ effects: inout Effects
  ) {
    recordEvent(reason, "Node \(node.name) status is now: \(reason)", node, &effects)
  }

  private mutating func recordEvent(
    _ reason: String, _ message: String, _ node: Object<Node>, _ effects: inout Effects
  ) {
    recorder.record(
      EventDraft(object: node, reason: reason, message: message, isWarning: false), &effects)
  }
}
