import Resources
import Tree

/// A node, its pods and their total requests (`framework.NodeInfo`).
package struct NodeRecord: Sendable {
  /// A pod that is bound to a node, or that the scheduler assumes to be.
  package struct Placed: Sendable {
    package let pod: Object<Pod>
    package let demand: PodDemand
  }

  /// The number of pods that share one demand.
  struct Tally: Sendable {
    let demand: PodDemand
    var count: Int64
  }

  package var node: Object<Node> { didSet { readNode() } }
  package private(set) var pods: [Placed] = []
  /// The pod counts that topology spreading uses. They exclude pods that are being deleted.
  private(set) var tallies: [Tally] = []
  package private(set) var allocatable = Amounts()
  package private(set) var allowedPods = 0
  package private(set) var requested = Amounts()
  private(set) var scoredCPU: Int64 = 0
  private(set) var scoredMemory: Int64 = 0
  private(set) var hostPorts: [HostPort] = []
  /// The number of pods with any pod affinity or anti-affinity terms.
  private(set) var podsWithAffinity = 0
  private(set) var podsWithRequiredAntiAffinity = 0

  init(_ node: Object<Node>) {
    self.node = node
    readNode()
  }

  private mutating func readNode() {
    let amounts = node.status.allocatable
    allocatable = Amounts(amounts)
    allowedPods = Int(amounts["pods"]?.value ?? 0)
  }

  /// Returns the pod's index in `pods`.
  @discardableResult
  mutating func add(_ placed: Placed) -> Int {
    pods.append(placed)
    count(placed, sign: 1)
    return pods.count - 1
  }

  /// Removes a pod and moves the last pod to its index (`removeFromSlice`).
  mutating func removePod(at index: Int) -> Placed {
    let placed = pods[index]
    pods[index] = pods[pods.count - 1]
    pods.removeLast()
    count(placed, sign: -1)
    return placed
  }

  mutating func replacePod(at index: Int, with placed: Placed) {
    let before = pods[index]
    if before.demand === placed.demand {
      tally(before, sign: -1)
      tally(placed, sign: 1)
    } else {
      count(before, sign: -1)
      count(placed, sign: 1)
    }
    pods[index] = placed
  }

  private mutating func tally(_ placed: Placed, sign: Int64) {
    guard !placed.pod.isBeingDeleted else { return }
    if let index = tallies.firstIndex(where: { $0.demand === placed.demand }) {
      tallies[index].count += sign
      if tallies[index].count == 0 { tallies.remove(at: index) }
    } else {
      tallies.append(Tally(demand: placed.demand, count: sign))
    }
  }

  private mutating func count(_ placed: Placed, sign: Int64) {
    tally(placed, sign: sign)
    let demand = placed.demand.content
    requested.add(demand.requests, sign: sign)
    scoredCPU &+= sign * demand.scoredCPU
    scoredMemory &+= sign * demand.scoredMemory
    if demand.hasAffinity { podsWithAffinity += Int(sign) }
    if !demand.requiredAntiAffinity.isEmpty { podsWithRequiredAntiAffinity += Int(sign) }
    for port in demand.hostPorts {
      if sign > 0 {
        hostPorts.append(port)
      } else if let index = hostPorts.firstIndex(of: port) {
        hostPorts.remove(at: index)
      }
    }
  }

  func podIndex(of key: ObjectKey) -> Int? {
    pods.firstIndex { $0.pod.metadata.name == key.name && $0.pod.namespace == key.namespace }
  }
}
