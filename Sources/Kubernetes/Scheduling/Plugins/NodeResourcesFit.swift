import Resources
import Simulation

/// Rejects nodes with insufficient resources for the pod's requests, and prefers the least
/// allocated nodes (pkg/scheduler/framework/plugins/noderesources/fit.go, least_allocated.go).
enum NodeResourcesFit {
  static let name = "NodeResourcesFit"
  static let weight: Int64 = 1

  static func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
    let requests = demand.requests
    let isFull = info.pods.count + 1 > info.allowedPods
    if requests.isZero && !isFull { return nil }
    let lacksCPU = requests.cpu > 0 && requests.cpu > info.allocatable.cpu -| info.requested.cpu
    let lacksMemory =
      requests.memory > 0 && requests.memory > info.allocatable.memory -| info.requested.memory
    let lacksStorage =
      requests.storage > 0 && requests.storage > info.allocatable.storage -| info.requested.storage
    var scarce: [String] = []
    if lacksCPU { scarce.append("cpu") }
    if lacksMemory { scarce.append("memory") }
    if lacksStorage { scarce.append("ephemeral-storage") }
    for scalar in requests.scalars where scalar.amount > 0 {
      if scalar.amount > info.allocatable[scalar.name] -| info.requested[scalar.name] {
        scarce.append(scalar.name)
      }
    }
    guard isFull || !scarce.isEmpty else { return nil }
    var rejection = Rejection(
      name, .unschedulable, (isFull ? ["Too many pods"] : []) + scarce.map { "Insufficient " + $0 })
    rejection.insufficientResources = scarce
    return rejection
  }

  /// The average percentage of CPU and memory that would remain unrequested.
  static func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
    let shares = [
      (info.scoredCPU +| demand.scoredCPU, info.allocatable.cpu),
      (info.scoredMemory +| demand.scoredMemory, info.allocatable.memory),
    ].filter { $0.1 != 0 }
    if shares.isEmpty { return 0 }
    let sum: Int64 = shares.reduce(0) { sum, share in
      let (requested, capacity) = share
      let free: Int64 = max(0, capacity - max(0, requested))
      return sum + free.percent(of: capacity)
    }
    return sum / Int64(shares.count)
  }
}
