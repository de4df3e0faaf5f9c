import Cluster
import Simulation
import Tree

extension System {
  mutating func isEndlessDevice(_ path: String) -> Bool {
    ["/dev/zero", "/dev/urandom", "/dev/random"].contains(absolute(path))
  }

  /// The content of an endless device. Random bytes are the same in every replay.
  mutating func content(ofDevice path: String) -> EndlessText {
    if absolute(path) == "/dev/zero" {
      return EndlessText(from: path) { size, _ in Bytes(repeating: 0, count: size) }
    }
    let seed: UInt64 = uniqueBytes(for: path).prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    return EndlessText(from: path) { size, _ in
      var random = Random(seed: seed)
      var words: [UInt64] = []
      while words.count * 8 < size {
        words.append(random.next().littleEndian)
      }
      return words.withUnsafeBytes {
        Bytes(UnsafeRawBufferPointer(rebasing: $0[..<size]))
      }
    }
  }

  /// The first bytes of an endless device.
  mutating func read(device path: String, count: Int) throws(Halt) -> Bytes {
    guard count <= Self.fileLimit.count else { throw refuse(Self.fileLimit) }
    return try content(ofDevice: path).beginning(count, &self)
  }
}
