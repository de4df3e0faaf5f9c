import Tree

/// The criteria that decide which Pods go first when a ReplicaSet shrinks, after `controller.ActivePodsWithRanks`.
public struct PodRank: Hashable, Sendable {
  public var nodeName: String
  /// `Pending`, `Unknown` or `Running`.
  public var phase: String
  public var isReady: Bool
  /// When the pod became ready, in Unix time. Nil if unknown.
  public var readySince: Int64?
  /// The annotation `controller.kubernetes.io/pod-deletion-cost`.
  public var deletionCost: String?
  /// The number of the same controller's pods on this pod's node.
  public var rank: Int
  /// The highest restart count of its containers.
  public var restarts: Int
  /// The highest restart count of its sidecars.
  public var sidecarRestarts: Int
  public var created: Int64?
  public var uid: String

  public init(
    nodeName: String, phase: String, isReady: Bool, readySince: Int64?, deletionCost: String?,
    rank: Int, restarts: Int, sidecarRestarts: Int = 0, created: Int64?, uid: String
  ) {
    self.nodeName = nodeName
    self.phase = phase
    self.isReady = isReady
    self.readySince = readySince
    self.deletionCost = deletionCost
    self.rank = rank
    self.restarts = restarts
    self.sidecarRestarts = sidecarRestarts
    self.created = created
    self.uid = uid
  }

  /// The criteria in order of precedence. `uid` breaks a tie between times of the same magnitude.
  public enum Criterion: Sendable {
    case scheduled, phase, readiness, cost, crowding, readyTime, restarts, age, uid
  }

  /// True when this Pod is deleted before another.
  /// - Parameter now: the Unix time. Ages are compared only by their order of magnitude.
  public func isDeleted(before other: PodRank, now: Int64) -> Bool {
    compare(with: other, now: now)?.isFirst ?? false
  }

  /// The first criterion in which the pods differ, and whether this pod is deleted first. Nil if
  /// they are equal.
  public func compare(with other: PodRank, now: Int64) -> (criterion: Criterion, isFirst: Bool)? {
    func byTime(_ criterion: Criterion, _ time: Int64?, _ otherTime: Int64?) -> (Criterion, Bool) {
      guard let time, let otherTime else { return (criterion, time == nil) }
      let difference: Int = Self.magnitude(now - time) - Self.magnitude(now - otherTime)
      return difference == 0 ? (.uid, uid.precedes(other.uid)) : (criterion, difference < 0)
    }
    if nodeName.isEmpty != other.nodeName.isEmpty { return (.scheduled, nodeName.isEmpty) }
    if phaseOrder != other.phaseOrder { return (.phase, phaseOrder < other.phaseOrder) }
    if isReady != other.isReady { return (.readiness, !isReady) }
    if cost != other.cost { return (.cost, cost < other.cost) }
    if rank != other.rank { return (.crowding, rank > other.rank) }
    if isReady, readySince != other.readySince {
      return byTime(.readyTime, readySince, other.readySince)
    }
    if restarts != other.restarts { return (.restarts, restarts > other.restarts) }
    if sidecarRestarts != other.sidecarRestarts {
      return (.restarts, sidecarRestarts > other.sidecarRestarts)
    }
    return created == other.created ? nil : byTime(.age, created, other.created)
  }

  /// The base-2 logarithm of an age in nanoseconds, rounded down.
  private static func magnitude(_ seconds: Int64) -> Int {
    guard seconds > 0 else { return -1 }
    let (nanoseconds, overflows) = seconds.multipliedReportingOverflow(by: 1_000_000_000)
    return 63 - (overflows ? Int64.max : nanoseconds).leadingZeroBitCount
  }

  private var phaseOrder: Int {
    switch phase {
    case "Unknown": 1
    case "Running": 2
    default: 0
    }
  }

  /// The deletion cost. It is 0 unless the annotation is a 32-bit integer with no plus sign or
  /// leading zero.
  public var cost: Int32 {
    guard let deletionCost, let first = deletionCost.utf8.first,
      first == UInt8(ascii: "-") || deletionCost == "0"
        || (UInt8(ascii: "1")...UInt8(ascii: "9")).contains(first)
    else { return 0 }
    return Int32(deletionCost) ?? 0
  }
}
