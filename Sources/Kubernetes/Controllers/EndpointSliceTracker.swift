import ClusterAPI
import Resources
import Simulation

/// Indexes EndpointSlices by Service, and recognizes the controllers' own writes so that they
/// trigger no further reconcile (`EndpointSliceTracker` in `k8s.io/endpointslice/util`).
struct EndpointSliceTracker: Sendable {
  private var slicesByService = KeyIndex()
  /// The slices that were written but have not appeared in the watch yet, by Service.
  private var expected = PagedDictionary<ObjectKey, [Object<EndpointSlice>]>()

  /// The slices of a Service that a controller manages, without those that are being deleted.
  func slices(of service: ObjectKey, managedBy manager: String, _ cache: ClusterCache)
    -> [Object<EndpointSlice>]
  {
    slicesByService[service].compactMap { cache.get(EndpointSlice.self, $0) }.filter {
      $0.metadata.labels[EndpointSlice.managerLabel] == manager && !$0.metadata.isBeingDeleted
    }
  }

  /// Records the writes of a reconcile.
  mutating func expectWrites(of context: Reconciliation) {
    let written: [Object<EndpointSlice>] = context.requests.compactMap { request in
      guard case .record(let record) = request.body else { return nil }
      return record as? Object<EndpointSlice>
    }
    if !written.isEmpty { expected[context.key] = written }
  }

  /// Returns the Services whose slices need a reconcile after a change.
  mutating func observe(_ old: Object<EndpointSlice>?, _ new: Object<EndpointSlice>?) -> [ObjectKey]
  {
    guard let key = (new ?? old)?.key else { return [] }
    slicesByService.move(key, from: old?.serviceKey, to: new?.serviceKey)
    if let new, takeExpected(new) { return [] }
    return [old?.serviceKey, new?.serviceKey].compactMap(\.self)
  }

  /// Removes the expected write that matches a slice. Returns false if there is none.
  private mutating func takeExpected(_ slice: Object<EndpointSlice>) -> Bool {
    guard let service = slice.serviceKey, var writes = expected[service] else { return false }
    let index: Int? = writes.firstIndex {
      $0.metadata.labels == slice.metadata.labels && $0.body == slice.body
    }
    guard let index else { return false }
    writes.remove(at: index)
    expected[service] = writes.isEmpty ? nil : writes
    return true
  }
}

extension Object where K == EndpointSlice {
  fileprivate var serviceKey: ObjectKey? {
    metadata.labels[EndpointSlice.serviceLabel].map { ObjectKey(namespace, $0) }
  }
}
