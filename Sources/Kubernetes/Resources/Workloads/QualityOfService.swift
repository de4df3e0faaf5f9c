import Tree

/// A pod's QoS class (`status.qosClass`), which affects the order of eviction.
public enum QualityOfService: String, Hashable, Sendable {
  case guaranteed = "Guaranteed"
  case burstable = "Burstable"
  case bestEffort = "BestEffort"

  /// One container's CPU and memory requests and limits; other resources do not count.
  public struct Container: Hashable, Sendable {
    public var cpuRequest: Quantity?
    public var cpuLimit: Quantity?
    public var memoryRequest: Quantity?
    public var memoryLimit: Quantity?

    public init(
      cpuRequest: Quantity? = nil, cpuLimit: Quantity? = nil, memoryRequest: Quantity? = nil,
      memoryLimit: Quantity? = nil
    ) {
      self.cpuRequest = cpuRequest
      self.cpuLimit = cpuLimit
      self.memoryRequest = memoryRequest
      self.memoryLimit = memoryLimit
    }
  }

  /// Computes the class from a pod's containers and init containers (`ComputePodQOS`).
  public init(_ containers: [Container]) {
    let asksForAny = containers.contains {
      Self.isPositive($0.cpuRequest) || Self.isPositive($0.cpuLimit)
        || Self.isPositive($0.memoryRequest) || Self.isPositive($0.memoryLimit)
    }
    let allAreLimited = containers.allSatisfy {
      Self.isPositive($0.cpuLimit) && Self.isPositive($0.memoryLimit)
    }
    guard asksForAny, allAreLimited else {
      self = asksForAny ? .burstable : .bestEffort
      return
    }
    let cpuRequest = Self.sum(containers.map(\.cpuRequest))
    let cpuLimit = Self.sum(containers.map(\.cpuLimit))
    let memoryRequest = Self.sum(containers.map(\.memoryRequest))
    let memoryLimit = Self.sum(containers.map(\.memoryLimit))
    self = cpuRequest == cpuLimit && memoryRequest == memoryLimit ? .guaranteed : .burstable
  }

  private static func isPositive(_ quantity: Quantity?) -> Bool {
    quantity.map { $0 > .zero } ?? false
  }

  /// The sum of the positive quantities, or nil if there are none.
  private static func sum(_ quantities: [Quantity?]) -> Quantity? {
    quantities.reduce(nil) { sum, quantity in
      guard let quantity, quantity > .zero else { return sum }
      return sum.map { $0 + quantity } ?? quantity
    }
  }
}
