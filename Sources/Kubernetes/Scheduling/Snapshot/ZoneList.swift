/// Groups nodes by zone, so that the search can alternate between zones (`nodeTree` in
/// pkg/scheduler/backend/cache).
struct ZoneList: Sendable {
  private var zones: [(name: String, slots: [Int32])] = []
  private var zoneOfSlot: [String?] = []

  /// Adds a node; returns true when it can simply be appended to the search order.
  mutating func add(_ slot: Int32, zone: String) -> Bool {
    while zoneOfSlot.count <= slot { zoneOfSlot.append(nil) }
    zoneOfSlot[Int(slot)] = zone
    if let index = zones.firstIndex(where: { $0.name == zone }) {
      zones[index].slots.append(slot)
    } else {
      zones.append((zone, [slot]))
    }
    return zones.count == 1
  }

  /// Sets a node's zone; returns true when the zone has changed.
  mutating func set(_ slot: Int32, zone: String) -> Bool {
    guard zoneOfSlot[Int(slot)] != zone else { return false }
    remove(slot)
    _ = add(slot, zone: zone)
    return true
  }

  mutating func remove(_ slot: Int32) {
    guard let zone = zoneOfSlot[Int(slot)],
      let index = zones.firstIndex(where: { $0.name == zone })
    else { return }
    zoneOfSlot[Int(slot)] = nil
    zones[index].slots.removeAll { $0 == slot }
    if zones[index].slots.isEmpty { zones.remove(at: index) }
  }

  /// The first node of each zone, then the second of each, and so on.
  func interleaved() -> [Int32] {
    if zones.count == 1 { return zones[0].slots }
    var order: [Int32] = []
    var rank = 0
    while true {
      let before = order.count
      for zone in zones where rank < zone.slots.count { order.append(zone.slots[rank]) }
      if order.count == before { return order }
      rank += 1
    }
  }
}
