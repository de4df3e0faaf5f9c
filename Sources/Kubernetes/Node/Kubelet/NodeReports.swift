import Resources
import Simulation

/// A kubelet's view of its own node, and the time of its next status report (`pkg/kubelet/kubelet_node_status.go`).
package struct NodeReports: Sendable {
  /// The node as the API server last told it; nil while there is none.
  private(set) var node: Object<Node>?
  /// The machine as it is: what the kubelet says of it whatever has been written since.
  package private(set) var machine: Object<Node>? {
    didSet { kubeletRelease = Release(machine?.status.nodeInfo.kubeletVersion ?? "") ?? .usual }
  }
  /// The release that the machine's kubelet runs.
  private(set) var kubeletRelease: Release = .usual
  /// True when the node, or the status to report, has changed since the last sync.
  var isStale = false
  /// The time of the next report if nothing changes.
  var due = Instant.zero
  /// When the runtime was last asked for its images.
  var imagesAt = Instant.zero
  package var images: [NodeImage] = []
  /// How many the runtime had then; -1 after the images were changed past the kubelet.
  var imageCount = 0
  var wasUnschedulable = false
  /// The container runtime does not answer.
  var isRuntimeDown = false
  /// The runtime has no usable CNI configuration.
  package var isNetworkDown: Bool = false
  /// Why the CNI plugin fails to add a pod; nil when it works.
  package var cniError: String?
  /// The time that a slow runtime adds to each start.
  var runtimeDelay = Milliseconds.zero

  /// The same images, which a machine that is set up alike has.
  package var ofImages: NodeReports {
    var other = NodeReports()
    other.images = images
    other.imageCount = imageCount
    other.imagesAt = imagesAt
    return other
  }

  /// The program says its own version from now on.
  mutating func run(_ release: Release) {
    guard let old = machine else { return }
    var body = old.body
    body.status.nodeInfo.kubeletVersion = release.text
    body.status.nodeInfo.kubeProxyVersion = release.text
    machine = Object(old.metadata, body)
    isStale = true
  }

  mutating func reboot(id: String) {
    guard let old = machine else { return }
    var body = old.body
    body.status.nodeInfo.bootID = id
    machine = Object(old.metadata, body)
  }

  mutating func take(_ node: Object<Node>?) {
    self.node = node
    if machine == nil { machine = node }
    isStale = true
  }
}

extension NodeCondition {
  /// The conditions that a kubelet reports for a healthy machine.
  package static let wellBeing: [NodeCondition] = [
    (
      "MemoryPressure", "False", "KubeletHasSufficientMemory",
      "kubelet has sufficient memory available"
    ),
    ("DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
    ("PIDPressure", "False", "KubeletHasSufficientPID", "kubelet has sufficient PID available"),
    ("Ready", "True", "KubeletReady", "kubelet is posting ready status"),
  ].map { type, status, reason, message in
    var condition = NodeCondition()
    condition.type = type
    condition.status = status
    condition.reason = reason
    condition.message = message
    return condition
  }

  var withoutHeartbeat: NodeCondition {
    var condition = self
    condition.lastHeartbeatTime = nil
    return condition
  }
}

extension [NodeCondition] {
  /// Puts a condition in place of the one of its type; the time of its transition stays where the status does.
  package mutating func note(_ condition: NodeCondition, at time: Time) {
    var condition = condition
    condition.lastHeartbeatTime = time
    condition.lastTransitionTime = time
    guard let place = firstIndex(where: { $0.type == condition.type }) else {
      return append(condition)
    }
    if self[place].status == condition.status {
      condition.lastTransitionTime = self[place].lastTransitionTime
    }
    self[place] = condition
  }
}
