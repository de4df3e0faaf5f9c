import Resources

/// Caches each node's local filter result and scores for the pods that share one `PodDemand`. An
/// entry is computed on first use and kept until its node changes.
///
/// Upstream has no such cache and runs every plugin for every pod. The results are the same.
struct Assessment: Sendable {
  /// The cached result for one node.
  struct Entry: Sendable {
    static let feasible: Int32 = -1
    static let notEvaluated: Int32 = -2
    static let nodeRemoved: Int32 = -3

    /// An index in `rejections`, or one of the negative constants above.
    var rejection: Int32 = Entry.notEvaluated
    /// The weighted sum of the next three scores, which need no normalization across nodes.
    var sum: Int32 = 0
    var fit: Int16 = 0
    var balance: Int16 = 0
    var images: Int16 = 0
    /// The number of PreferNoSchedule taints that the pod does not tolerate.
    var taints: Int16 = 0
    /// The total weight of the preferred node affinity terms that the node matches.
    var preference: Int32 = 0
  }

  let demand: PodDemand
  /// Indexed by node slot.
  private(set) var entries: [Entry] = []
  private(set) var rejections: [Rejection] = []
  /// The number of nodes that reject the pod.
  private var rejectedCount = 0
  /// The slots to evaluate. Some of them may have been evaluated since they were added.
  private var unevaluated: [Int32] = []
  /// Up to this many nodes are evaluated eagerly, even though the search may not reach them.
  private static let eagerLimit = 64
  /// Buffers for a search's feasible nodes and scores. They are reused from pod to pod, because
  /// allocating them costs more than filling them.
  var spareSlots: [Int32] = []
  var sparePoints: [Int64] = []
  /// The default spreading for pods without topology spread constraints.
  private(set) var spread: PodTopologySpread.DefaultConstraints?
  // The snapshot's state at the last `update`.
  private var seenChangeCount = 0
  private var companionsRevision = -1
  private var isInitialized = false
  private var nodeCount = 0

  init(_ demand: PodDemand) { self.demand = demand }

  /// Invalidates stale cache entries.
  mutating func update(_ snapshot: NodeSnapshot) {
    let hasImages = !snapshot.images.isEmpty
    if let changed = snapshot.changes.since(seenChangeCount), isInitialized,
      companionsRevision == snapshot.companions.revision,
      !hasImages || nodeCount == snapshot.nodeCount
    {
      while entries.count < snapshot.slots.count {
        unevaluated.append(Int32(entries.count))
        entries.append(Entry())
      }
      for slot in changed {
        invalidate(Int(slot))
        spread?.update(Int(slot), demand.content, snapshot)
      }
    } else {
      entries = Array(repeating: Entry(), count: snapshot.slots.count)
      rejections = []
      rejectedCount = 0
      unevaluated = entries.indices.map { Int32($0) }
      spread = PodTopologySpread.DefaultConstraints(demand.content, snapshot)
      companionsRevision = snapshot.companions.revision
      isInitialized = true
    }
    nodeCount = snapshot.nodeCount
    seenChangeCount = snapshot.changes.count
  }

  private mutating func invalidate(_ slot: Int) {
    let result = entries[slot].rejection
    if result == Entry.notEvaluated { return }
    if result >= 0 { rejectedCount -= 1 }
    entries[slot].rejection = Entry.notEvaluated
    unevaluated.append(Int32(slot))
  }

  /// Evaluates the nodes that have no cached result, if they are few.
  private mutating func evaluateIfFew(_ snapshot: NodeSnapshot) {
    if unevaluated.count > Self.eagerLimit {
      unevaluated.removeAll { entries[Int($0)].rejection != Entry.notEvaluated }
      if unevaluated.count > Self.eagerLimit { return }
    }
    for slot in unevaluated where entries[Int(slot)].rejection == Entry.notEvaluated {
      if snapshot.slots[Int(slot)] == nil {
        entries[Int(slot)].rejection = Entry.nodeRemoved
      } else {
        evaluate(Int(slot), snapshot)
      }
    }
    unevaluated.removeAll(keepingCapacity: true)
  }

  /// Runs the local filters and scores for a node, which must have no cached result.
  mutating func evaluate(_ slot: Int, _ snapshot: NodeSnapshot) {
    let sharedDemand = demand
    if let rejection = Cycle.localRejection(sharedDemand.content, snapshot[slot]) {
      rejectedCount += 1
      entries[slot] = Entry(rejection: intern(rejection))
    } else {
      entries[slot] = Entry(
        sharedDemand.content, snapshot[slot], snapshot.images, nodes: snapshot.nodeCount)
    }
  }

  /// Returns a rejection's index in `rejections`, and adds it if it is new.
  private mutating func intern(_ rejection: Rejection) -> Int32 {
    if let index = rejections.firstIndex(of: rejection) { return Int32(index) }
    rejections.append(rejection)
    return Int32(rejections.count - 1)
  }

  /// The rejected nodes of a search, with indexes in `rejections`, and the number of nodes
  /// examined.
  struct SearchResult {
    var rejected: [(slot: Int32, rejection: Int32)] = []
    var examined = 0
  }

  /// Filters the slots in `order` from the index `start`, wrapping around, until `wanted` nodes are
  /// feasible.
  mutating func search(
    _ order: [Int32], from start: Int, wanted: Int, _ snapshot: NodeSnapshot,
    into feasible: inout [Int32]
  ) -> SearchResult {
    var round = SearchResult()
    evaluateIfFew(snapshot)
    if unevaluated.isEmpty, rejectedCount == 0 {
      // No node rejects the pod, so the next `wanted` nodes are feasible.
      round.examined = min(wanted, order.count)
      let beforeEnd = min(round.examined, order.count - start)
      feasible.removeAll(keepingCapacity: true)
      feasible.append(contentsOf: order[start..<(start + beforeEnd)])
      feasible.append(contentsOf: order[..<(round.examined - beforeEnd)])
      return round
    }
    var position = start
    var count = 0
    feasible.resize(to: wanted)
    // This hot loop uses unsafe buffers. In a cluster of 5,000 nodes, it examines 500 for each pod.
    feasible.withUnsafeMutableBufferPointer { feasible in
      order.withUnsafeBufferPointer { order in
        while round.examined < order.count && count < wanted {
          let slot = order[position]
          if entries[Int(slot)].rejection == Entry.notEvaluated { evaluate(Int(slot), snapshot) }
          let result = entries[Int(slot)].rejection
          if result < 0 {
            feasible[count] = slot
            count += 1
          } else {
            round.rejected.append((slot, result))
          }
          round.examined += 1
          position = position + 1 == order.count ? 0 : position + 1
        }
      }
    }
    feasible.resize(to: count)
    return round
  }

  /// Fills `totals` with each feasible node's cached `sum`. Returns true if any of the nodes has an
  /// untolerated PreferNoSchedule taint.
  func sum(up feasible: [Int32], into totals: inout [Int64]) -> Bool {
    var taints: Int16 = 0
    totals.resize(to: feasible.count)
    totals.withUnsafeMutableBufferPointer { totals in
      entries.withUnsafeBufferPointer { entries in
        feasible.withUnsafeBufferPointer { feasible in
          for index in feasible.indices {
            let slot = Int(feasible[index])
            taints |= entries[slot].taints
            totals[index] = Int64(entries[slot].sum)
          }
        }
      }
    }
    return taints != 0
  }

  /// Each feasible node's default spreading score, from 0 to 100; nil if no default applies.
  mutating func spreadScores(of feasible: [Int32], _ snapshot: NodeSnapshot) -> [Int64]? {
    spread?.scores(of: feasible, demand.content, snapshot)
  }

  /// A fast path that adds the weighted default spreading scores to `totals`. Returns false if it
  /// does not apply and the caller must use `spreadScores`.
  mutating func addSpread(
    of feasible: [Int32], _ snapshot: NodeSnapshot, to totals: inout [Int64]
  ) -> Bool {
    spread?.add(of: feasible, demand.content, snapshot, to: &totals) ?? true
  }

  func rejection(_ index: Int32) -> Rejection { rejections[Int(index)] }
}

extension Assessment.Entry {
  /// Scores a feasible node.
  init(_ demand: PodDemand.Content, _ info: NodeRecord, _ images: ImageCounts, nodes: Int) {
    rejection = Self.feasible
    fit = Int16(
      demand.profile?.strategy?.score(demand, info) ?? NodeResourcesFit.score(demand, info))
    balance = Int16(BalancedAllocation.score(demand, info))
    self.images = Int16(ImageLocality.score(demand, info, images, nodes: nodes))
    sum = Int32(
      Int64(fit) * demand.weight(of: NodeResourcesFit.name, default: NodeResourcesFit.weight)
        + Int64(balance)
        * demand.weight(of: BalancedAllocation.name, default: BalancedAllocation.weight)
        + Int64(self.images) * demand.weight(of: ImageLocality.name, default: ImageLocality.weight))
    taints = Int16(truncatingIfNeeded: TaintToleration.score(demand, info))
    preference = Int32(truncatingIfNeeded: NodeAffinity.score(demand, info))
  }
}

extension Array where Element: FixedWidthInteger {
  /// Truncates the array or pads it with zeros, keeping its capacity.
  mutating func resize(to length: Int) {
    if count < length {
      append(contentsOf: repeatElement(0, count: length - count))
    } else {
      removeLast(count - length)
    }
  }
}
