import Simulation

/// How NodeResourcesFit scores a node when a profile configures it (`most_allocated.go`,
/// `least_allocated.go` and `requested_to_capacity_ratio.go` in
/// pkg/scheduler/framework/plugins/noderesources).
struct ScoringStrategy: Hashable, Sendable {
  struct Resource: Hashable, Sendable {
    let name: String
    let weight: Int64
  }

  /// A point of the function from utilization to score, both from 0 to 100.
  struct Point: Hashable, Sendable {
    let utilization: Int64
    let score: Int64
  }

  enum Kind: Hashable, Sendable { case leastAllocated, mostAllocated, ratio([Point]) }

  let kind: Kind
  let resources: [Resource]

  func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
    var sum: Int64 = 0
    var weights: Int64 = 0
    for resource in resources {
      let (requested, capacity) = Self.amounts(of: resource.name, demand, info)
      guard capacity > 0 else { continue }
      let used = min(max(0, requested), capacity)
      let points: Int64
      switch kind {
      case .leastAllocated: points = (capacity - used).percent(of: capacity)
      case .mostAllocated: points = used.percent(of: capacity)
      case .ratio(let shape):
        points = Self.interpolate(shape, at: used.percent(of: capacity))
        if points == 0 { continue }
      }
      sum += points * resource.weight
      weights += resource.weight
    }
    guard weights > 0 else { return 0 }
    // Only RequestedToCapacityRatio rounds to the nearest integer.
    if case .ratio = kind { return (2 * sum + weights) / (2 * weights) }
    return sum / weights
  }

  /// The node's requests including the pod's, and its allocatable amount. An extended resource
  /// counts only for a pod that requests it.
  private static func amounts(of name: String, _ demand: PodDemand.Content, _ info: NodeRecord)
    -> (Int64, Int64)
  {
    switch name {
    case "cpu": (info.scoredCPU +| demand.scoredCPU, info.allocatable.cpu)
    case "memory": (info.scoredMemory +| demand.scoredMemory, info.allocatable.memory)
    case "ephemeral-storage":
      (info.requested.storage +| demand.requests.storage, info.allocatable.storage)
    case _ where demand.requests[name] == 0: (0, 0)
    default: (info.requested[name] +| demand.requests[name], info.allocatable[name])
    }
  }

  private static func interpolate(_ shape: [Point], at utilization: Int64) -> Int64 {
    guard let index = shape.firstIndex(where: { utilization <= $0.utilization }) else {
      return shape.last?.score ?? 0
    }
    if index == 0 { return shape[0].score }
    let low = shape[index - 1]
    let high = shape[index]
    return low.score + (high.score - low.score) * (utilization - low.utilization)
      / (high.utilization - low.utilization)
  }
}
