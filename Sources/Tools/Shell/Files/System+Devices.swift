import Cluster
import Simulation

extension System {
  /// A larger read of /dev/urandom returns zeros, because such files serve only to fill a disk.
  private static let mostRandomBytes: Int = 1 << 16

  mutating func isEndlessDevice(_ path: String) -> Bool {
    ["/dev/zero", "/dev/urandom", "/dev/random"].contains(absolute(path))
  }

  /// The first bytes of an endless device. Random ones are the same in every replay.
  mutating func read(device path: String, count: Int) -> [UInt8] {
    guard absolute(path) != "/dev/zero", count <= Self.mostRandomBytes else {
      return [UInt8](repeating: 0, count: count)
    }
    var random = Random(seed: uniqueBytes(for: path).prefix(8).reduce(0) { $0 << 8 | UInt64($1) })
    return (0..<count).map { _ in UInt8(truncatingIfNeeded: random.next()) }
  }
}
