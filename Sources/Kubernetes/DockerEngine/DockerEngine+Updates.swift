import Resources
import Simulation

extension DockerEngine {
  /// Sets new limits, which count at once for a container that runs.
  mutating func update(
    _ place: Int, _ change: DockerUpdate, _ effects: inout [DockerEffect]
  ) -> DockerResponse {
    let container = containers[place]
    func refuse(_ reason: String) -> DockerResponse {
      .failure(409, "Cannot update container \(container.id): \(reason)")
    }
    var limits = container.limits
    if let memory = change.memory, memory > 0 {
      // Swap is twice the memory where nobody has said more, and nothing at all without a limit.
      let swap = limits.swap == 0 ? limits.memory *| 2 : limits.swap
      if change.swap == nil, swap >= 0, memory > swap {
        return refuse(
          "Memory limit should be smaller than already set memoryswap limit, update the memoryswap at the same time"
        )
      }
      if limits.swap == 0 { limits.swap = swap }
      limits.memory = memory
    }
    if let swap = change.swap { limits.swap = swap }
    if limits.swap > 0, limits.swap < limits.memory {
      return .failure(400, "Minimum memoryswap limit should be larger than memory limit, see usage")
    }
    limits.cpu = change.cpu ?? limits.cpu
    if let restart = change.restart {
      if container.order.isRemovedAtEnd, restart.policy != .no {
        return refuse(
          "Restart policy cannot be updated because AutoRemove is enabled for the container")
      }
      limits.restart = restart
    }
    containers[place].limits = limits
    if container.isRunning {
      effects.append(.limit(container: container.id, memory: limits.memory))
    }
    return .done
  }
}

/// Which things `prune` takes: `--filter until=…`, `label=…` and `label!=…`.
package struct DockerPruneFilter: Hashable, Sendable {
  package struct Label: Hashable, Sendable {
    package let name: String
    /// Nil for any.
    package let value: String?
    /// False for `label!=…`.
    package let isWanted: Bool

    package init(_ name: String, _ value: String?, isWanted: Bool) {
      self.name = name
      self.value = value
      self.isWanted = isWanted
    }
  }

  package var labels: [Label] = []
  /// Only what is older, by seconds of Unix time.
  package var until: Int64?
  /// Images that have names, and volumes that have: `--all`.
  package var takesNamed = false

  package init() {}

  func fits(_ own: StringMap, created: Int64) -> Bool {
    if let until, created >= until { return false }
    return labels.allSatisfy { label in
      let has = own[label.name].map { label.value == nil || $0 == label.value } ?? false
      return has == label.isWanted
    }
  }
}
