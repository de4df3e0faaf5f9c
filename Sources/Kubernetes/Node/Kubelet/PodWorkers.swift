import Simulation
import Tree

/// The workers of one kubelet, by pod UID.
package struct PodWorkers: Sendable {
  private var indexByUID = PagedDictionary<TextKey, Int>()
  private var rows = PagedArray<PodWorker?>()
  /// The unused indices of `rows`.
  private var free: [Int] = []

  /// The workers in index order, which is deterministic.
  package var values: [PodWorker] { rows.compactMap { $0 } }

  package subscript(uid: String) -> PodWorker? { rowIndex(of: uid).flatMap { rows[$0] } }

  func rowIndex(of uid: String) -> Int? { indexByUID[TextKey(uid)] }

  /// Removes a worker so that it can be changed without a copy. Its index stays reserved until
  /// `put` or `forget`.
  mutating func take(from index: Int) -> PodWorker? {
    var worker: PodWorker?
    swap(&worker, &rows[index])
    return worker
  }

  mutating func put(_ worker: consuming PodWorker, at index: Int) {
    rows[index] = consume worker
  }

  mutating func add(_ worker: consuming PodWorker, _ uid: String) {
    if let index = free.popLast() {
      rows[index] = consume worker
      indexByUID[TextKey(uid)] = index
    } else {
      indexByUID[TextKey(uid)] = rows.count
      rows.append(consume worker)
    }
  }

  mutating func forget(_ uid: String, _ index: Int) {
    indexByUID[TextKey(uid)] = nil
    free.append(index)
  }
}
