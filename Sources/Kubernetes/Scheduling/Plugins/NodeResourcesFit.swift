import Resources
import Simulation

/// Keeps pods off nodes that lack what they ask for, and prefers nodes of which least is taken
/// (pkg/scheduler/framework/plugins/noderesources/fit.go, least_allocated.go).
enum NodeResourcesFit {
  static let name = "NodeResourcesFit"
  static let weight: Int64 = 1

  static func filter(_ demand: PodDemand.Content, _ info: NodeRecord) -> Rejection? {
    let asked = demand.requests
    let isFull = info.pods.count + 1 > info.allowedPods
    if asked.isNothing && !isFull { return nil }
    let lacksCPU = asked.cpu > 0 && asked.cpu > info.allocatable.cpu -| info.requested.cpu
    let lacksMemory =
      asked.memory > 0 && asked.memory > info.allocatable.memory -| info.requested.memory
    let lacksStorage =
      asked.storage > 0 && asked.storage > info.allocatable.storage -| info.requested.storage
    var scarce: [String] = []
    if lacksCPU { scarce.append("cpu") }
    if lacksMemory { scarce.append("memory") }
    if lacksStorage { scarce.append("ephemeral-storage") }
    for scalar in asked.scalars where scalar.amount > 0 {
      if scalar.amount > info.allocatable[scalar.name] -| info.requested[scalar.name] {
        scarce.append(scalar.name)
      }
    }
    guard isFull || !scarce.isEmpty else { return nil }
    var rejection = Rejection(
      name, .unschedulable, (isFull ? ["Too many pods"] : []) + scarce.map { "Insufficient " + $0 })
    rejection.scarce = scarce
    return rejection
  }

  /// The free share of processor and memory, of 100.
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
