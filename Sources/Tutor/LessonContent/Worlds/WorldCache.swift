import Cluster
import Console
import Messages
import Synchronization
import Tree

/// An LRU cache of built worlds. `kubestep check` starts from the same world many times, and
/// building is deterministic.
package final class WorldCache: Sendable {
  /// Everything that a built world depends on.
  struct Key: Equatable {
    /// The world as its file describes it, or in full if it names other files.
    let definition: Value

    var release: Release = .defaultRelease
    var hostedDNS: Bool = false
    var seed: UInt64 = 0
    var lines: [String] = []
    var language: Language = .english
    /// The YAML of each step whose commands have run, each followed by the definition of its own
    /// world.
    var stepsTaken: [Value] = []
  }

  private static let capacity: Int = 48
  /// The most recently used entry is last.
  private let entries = Mutex<[(key: Key, built: Console)]>([])

  package init() {}

  func world(for key: Key, build: () -> Console) -> Console {
    let built = entries.withLock { $0.last { $0.key == key }?.built } ?? build()
    entries.withLock { entries in
      entries = entries.filter { $0.key != key }.suffix(Self.capacity - 1) + [(key, built)]
    }
    return built
  }
}
