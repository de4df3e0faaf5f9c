import CHeap

/// Prepares heap memory ahead of its use while a large world grows.
package enum LargeHeap {
  /// In a cluster with at least this many nodes, page faults take a tenth of the run time.
  private static let minimumNodes = 100

  package static func prepare(forNodes nodes: Int) {
    // Tunes malloc and, where supported, starts a thread that faults pages in early. This affects
    // only speed, and later calls do nothing.
    if nodes >= minimumNodes { ch_grow_ahead() }
  }
}
