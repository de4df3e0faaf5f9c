import Resources
import Simulation

/// Prefers nodes whose CPU and memory would be requested in similar proportions
/// (pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go).
enum BalancedAllocation {
  static let name = "NodeResourcesBalancedAllocation"
  static let weight: Int64 = 1

  static func score(_ demand: PodDemand.Content, _ info: NodeRecord) -> Int64 {
    guard info.allocatable.cpu != 0, info.allocatable.memory != 0 else { return 100 }
    return score(
      cpu: (info.requested.cpu +| demand.requests.cpu, info.allocatable.cpu),
      memory: (info.requested.memory +| demand.requests.memory, info.allocatable.memory))
  }

  /// The score from (requested, allocatable) pairs; allocatable must not be zero.
  static func score(cpu: (Int64, Int64), memory: (Int64, Int64)) -> Int64 {
    // The standard deviation of two values is half their difference.
    let deviation = abs((share(cpu.0, cpu.1) - share(memory.0, memory.1)) / 2)
    return Int64((1 - deviation) * 100)
  }

  private static func share(_ requested: Int64, _ allocatable: Int64) -> Double {
    min(1, max(0, Double(requested) / Double(allocatable)))
  }
}
