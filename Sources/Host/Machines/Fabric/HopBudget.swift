import Simulation

/// Counts how often a packet and its copies enter a bridge or a tunnel.
///
/// A frame has no TTL and a tunnel starts a new one, so on a real network such a loop never ends.
struct HopBudget: Sendable {
  /// Enough for the fragments of the largest ping, there and back through an overlay.
  private static let baseLimit: Int = 1_024
  /// More than any hop takes, in microseconds.
  private static let hopTime: Int64 = 400

  /// By lineage.
  private var counts: [UInt64: Int] = [:]
  /// When the counts are forgotten. A loop spends its budget sooner, so it gets at most two.
  private var expiry: Instant = .zero

  /// Returns false if the lineage has no hops left.
  ///
  /// - Parameter machines: each adds a hop, because a broadcast can reach a bridge on each.
  mutating func spend(for lineage: UInt64, at now: Instant, machines: Int) -> Bool {
    let limit: Int = Self.baseLimit + machines
    if now >= expiry {
      counts = [:]
      expiry = now.after(microseconds: Int64(limit) * Self.hopTime)
    }
    counts[lineage, default: 0] += 1
    return counts[lineage, default: 0] <= limit
  }
}

extension Fabric {
  /// Returns false after dropping a packet that has no hops left.
  mutating func spendHop(_ packet: Packet, at device: InterfaceID) -> Bool {
    if hopBudget.spend(for: packet.lineage, at: now, machines: machines.count) { return true }
    drop(packet, device.namespace, .loop(device: self[device.namespace].deviceName(device.device)))
    return false
  }
}
