import Machines

/// An optional part of a packet picture. Lesson files name these, so a raw value never changes.
package enum HopDetail: String, Sendable, CaseIterable {
  /// Every interface on the path, rather than its pods and machines.
  case interfaces
  /// Ethernet headers and bridge lookups.
  case ethernet
  case neighbors
  case routes
}

extension Hop {
  /// Returns true if a picture with these optional details shows this forwarding decision.
  package func isShown(with details: [HopDetail]) -> Bool {
    switch self {
    case .wire: false
    case .route: details.contains(.routes)
    case .neighbour, .resolving: details.contains(.neighbors)
    case .forwarding, .flooded, .toBridge: details.contains(.ethernet)
    default: true
    }
  }
}
