import CHeap

/// Memory for large worlds, made ready while they grow.
package enum LargeHeap {
  /// From this size on, page faults take a tenth of the time.
  private static let leastNodes = 100

  package static func prepare(forNodes nodes: Int) {
    // Without it the world is slower and otherwise the same.
    if nodes >= leastNodes { ch_grow_ahead() }
  }
}
