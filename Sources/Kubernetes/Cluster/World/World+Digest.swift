import Hashing
import Resources
import Store
import Tree

/// A hash of a world's store changes and files. Equal inputs give equal digests in every process.
package struct WorldDigest: Hashable, Sendable {
  private var low: UInt64 = FNV.start64
  private var high: UInt64 = 0x9AE1_6A3B_2F90_404F
  /// The last store revision that the digest includes.
  private(set) var revision: Int64 = 0

  mutating func mix(_ text: String) {
    low = FNV.hash64(text.utf8, start: low)
    for byte in text.utf8 {
      high = (high &+ UInt64(byte)) &* 0x9E37_79B9_7F4A_7C15
    }
    high ^= low >> 29
  }

  mutating func take(_ change: Change) {
    revision = change.revision
    // Lease renewals say nothing about what the learner did.
    guard change.kind != Catalog.leases else { return }
    mix(change.key.text)
    mix(change.new?.tree.json() ?? "gone")
  }

  package var text: String { hex(high) + hex(low) }

  private func hex(_ number: UInt64) -> String {
    let digits = String(number, radix: 16)
    return String(repeating: "0", count: 16 - digits.count) + digits
  }
}

extension World {
  /// Returns the digest of all store changes so far, the workstation's files and any manual changes
  /// to the network.
  package mutating func updatedDigest() -> String {
    let from = max(digest.revision, api.store.compactedRevision)
    if let changes = try? api.store.changes(since: from) {
      for change in changes { digest.take(change) }
    }
    var combined = digest
    for (path, entry) in files[DiskName.workstation]?.all(below: "") ?? [] {
      combined.mix("//home" + path)
      if case .node(let node) = entry, let text = node.fingerprint { combined.mix(text) }
    }
    if let changed = network?.fabric.changeDigest, changed != 0 { combined.mix(String(changed)) }
    return combined.text
  }
}
