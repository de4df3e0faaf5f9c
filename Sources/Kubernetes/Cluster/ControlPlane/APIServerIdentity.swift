import Hashing
import Resources
import Simulation
import Store
import Tree

/// The Lease by which each API server announces itself to the others (KEP-1965).
enum APIServerIdentity {
  /// The microseconds between two renewals.
  static let renewalInterval: Int64 = 10_000_000

  private static func leaseKey(of host: String) -> ObjectKey {
    let letters = SHA256.base32(of: host, digits: 32).lowercased()
    return ObjectKey("kube-system", "apiserver-" + letters)
  }

  /// Writes a server's Lease to the store; a nil holder keeps the current one.
  static func renewLease(
    of host: String, holder: String?, at now: Instant, cause: EventID?, in api: inout APIServer
  ) {
    let key = leaseKey(of: host)
    let old = api.store.get(Lease.self, key)
    var metadata = old?.metadata ?? Metadata(name: key.name, namespace: key.namespace)
    if old == nil {
      metadata.uid = api.random.uuid()
      metadata.creationTimestamp = Time(now)
      metadata.labels = [
        "apiserver.kubernetes.io/identity": "kube-apiserver",
        "kubernetes.io/hostname": host,
      ]
    }
    var body = old?.body ?? Lease()
    if let holder { body.spec.holderIdentity = key.name + "_" + holder }
    body.spec.leaseDurationSeconds = 3600
    body.spec.renewTime = MicroTime(now)
    api.store.put(Object(metadata, body), kind: Catalog.leases, at: now, cause: cause)
  }

  /// The patches that keep the endpoints of the `kubernetes` Service equal to the running API
  /// servers (the lease endpoint reconciler).
  static func endpointPatches(for addresses: [String], in api: APIServer) -> [Request] {
    let key = ObjectKey("default", "kubernetes")
    guard let subset = api.store.get(Endpoints.self, key)?.body.subsets.first,
      !addresses.isEmpty, subset.addresses.map(\.ip) != addresses
    else { return [] }
    let lists: [(kind: Int, path: String, items: [Value])] = [
      (
        Catalog.index(of: Endpoints.self), "/subsets/0/addresses",
        addresses.map { ["ip": .string($0)] }
      ),
      (
        Catalog.endpointSlices, "/endpoints",
        addresses.map { ["addresses": [.string($0)], "conditions": ["ready": true]] }
      ),
    ]
    return lists.map { kind, path, items in
      var request = Request(.patch, kind, namespace: key.namespace, name: key.name)
      request.client = .apiServer
      request.patchType = .json
      request.body = .tree([["op": "replace", "path": .string(path), "value": .array(items)]])
      return request
    }
  }
}
