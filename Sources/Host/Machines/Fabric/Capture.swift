import Simulation
import Wire

/// Collects frames in a pcapng file. Interfaces are named `HOST/INTERFACE`, and each frame's
/// comment describes its hop.
package struct Capture: Sendable {
  private var file = Pcapng()

  package init() {}

  package var bytes: [UInt8] { file.bytes }
  package var count: Int { file.packetCount }

  /// Adds a frame, unless it is on a loopback device.
  package mutating func add(_ frame: FrameObservation, comment: String? = nil) {
    guard !frame.interfaceLabel.hasSuffix("/lo") else { return }
    file.add(
      frame.bytes, on: frame.interfaceLabel, frame.link == .raw ? .rawIP : .ethernet,
      frame.direction == .incoming ? .incoming : .outgoing,
      microseconds: Instant.epochUnixSeconds * 1_000_000 + frame.at.microseconds,
      comment: comment ?? frame.comment)
  }
}
