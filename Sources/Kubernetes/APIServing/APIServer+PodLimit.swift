import ClusterAPI
import Resources
import Store

/// A limit on the number of pods in a world. Kubernetes has none, but it protects the real machine
/// that runs the simulation.
extension APIServer {
  /// The pod limit: the nodes' capacity plus 3,000 pending pods, capped somewhat above the 150,000 that Kubernetes is
  /// designed for.
  package var podLimit: Int { min(200_000, 3_000 + 110 * store.tables[Catalog.nodes].count) }

  func checkPodLimit() throws(Status) {
    let count = store.tables[Catalog.pods].count
    guard count >= podLimit else { return }
    throw .forbidden(
      Pod.resource, "",
      "this world of kubestep holds \(podLimit) pods, and so many are there: scale something down, or start a world with more nodes"
    )
  }

  /// The warning for a workload whose desired replicas exceed the pod limit; it says how many pods will be created.
  func podLimitWarning(_ request: Request, _ response: Response) -> String? {
    guard !request.client.isClusterComponent, request.verb != .get, request.verb != .delete,
      response.failure == nil, Self.workloadKinds.contains(request.kind)
    else { return nil }
    let name = request.name.isEmpty ? response.record?.name ?? "" : request.name
    let record = store.get(request.kind, ObjectKey(request.namespace, name))
    guard let desired = Self.desiredPods(of: record), desired > podLimit else { return nil }
    return
      "this world of kubestep holds \(podLimit) pods; of the \(desired) that are asked for no more are made"
  }

  private static let workloadKinds = [
    Catalog.deployments, Catalog.replicaSets, Catalog.replicationControllers,
    Catalog.statefulSets, Catalog.jobs,
  ]

  private static func desiredPods(of record: (any Record)?) -> Int32? {
    switch record {
    case let owner as Object<Deployment>: owner.spec.replicas
    case let owner as Object<ReplicaSet>: owner.spec.replicas
    case let owner as Object<ReplicationController>: owner.spec.replicas
    case let owner as Object<StatefulSet>: owner.spec.replicas
    case let owner as Object<Job>: owner.spec.parallelism
    default: nil
    }
  }
}
