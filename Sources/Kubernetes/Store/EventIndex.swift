import Resources
import Simulation

/// An index of the Event table by `involvedObject.name`, so that listing one object's events needs
/// no scan.
struct EventIndex: Sendable {
  private var index = SlotIndex()

  mutating func update(slot: Int, from old: (any Record)?, to new: (any Record)?) {
    let before = old.flatMap(Self.hash)
    let after = new.flatMap(Self.hash)
    guard before != after else { return }
    if let before { index.remove(before, slot) }
    if let after { index.insert(after, slot) }
  }

  /// The slots that may hold an event about an object with this name. Hashes can collide, so the
  /// caller must filter the events.
  func candidates(for name: String) -> [Int] {
    let hash = ObjectKey("", name).hash
    var cursor = index.start(hash)
    var slots: [Int] = []
    while let slot = index.next(hash, &cursor) { slots.append(slot) }
    return slots
  }

  private static func hash(_ record: any Record) -> Int? {
    (record as? Object<ClusterEvent>).map { ObjectKey("", $0.body.involvedObject.name).hash }
  }
}
