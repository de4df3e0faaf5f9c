import Cluster
import Console
import Resources
import Store
import Testing

/// What one operation guarantees at every write, although a fault interrupts it. Expected states follow the
/// Kubernetes documentation of each workload, and "Garbage Collection".
@Suite struct ConvergenceTests {
  private static let web: Console = {
    var sandbox = Sandbox(.standard)
    _ = try? sandbox.type("kubectl create deployment web --image=nginx:1.25 --replicas=4")
    return sandbox.console
  }()

  private static let faults = [
    ["step 14", "crash kube-controller-manager"], ["step 30", "crash kube-apiserver"],
    ["step 8", "slow kube-apiserver", "step 30", "start kube-apiserver"],
    ["step 20", "hang etcd", "step 40", "start etcd"],
  ]

  /// Runs a line beside a Deployment with four replicas, and checks an invariant at each revision.
  private func run(_ line: String, _ fault: [String], invariant: (World) -> Bool = { _ in true })
    throws -> World
  {
    var sandbox = Sandbox(continuing: Self.web)
    for line in ["break 1", line] + fault + ["unbreak", "sleep 120"] { try sandbox.type(line) }
    let world = sandbox.world
    for change in try world.api.store.changes(since: Self.web.world.api.store.revision)
    where ![Catalog.leases, Catalog.events].contains(change.kind) {
      let store = try #require(world.api.store.reverted(to: change.revision))
      let holds = invariant(world.showing(store))
      try #require(holds, "at revision \(change.revision)")
    }
    try world.checkDesiredState()
    return world
  }

  /// The defaults of 25% allow 4 replicas one extra pod and one unavailable pod.
  @Test(arguments: faults) func aRollingUpdateStaysWithinItsLimits(fault: [String]) throws {
    let world = try run("kubectl set image deploy/web nginx=nginx:1.27", fault) { world in
      world.all(ReplicaSet.self).reduce(0) { $0 + ($1.spec.replicas ?? 0) } <= 5
        && world.activePods("web").count(where: \.isReady) >= 3
    }
    let images = world.all(Pod.self).map { $0.spec.containers[0].image }
    #expect(images == Array(repeating: "nginx:1.27", count: 4))
  }

  @Test(arguments: faults) func aJobRunsEachCompletionOnce(fault: [String]) throws {
    let pods = { (world: World) in world.all(Pod.self).filter { $0.name.hasPrefix("task") } }
    let world = try run(Workloads.job("task", completions: 5), fault) {
      pods($0).count(where: \.isActive) <= 2
    }
    let phases = pods(world).map(\.status.phase)
    #expect(phases == Array(repeating: "Succeeded", count: 5))
  }

  @Test(arguments: faults, ["background", "foreground", "orphan"])
  func deletionPropagates(fault: [String], policy: String) throws {
    let world = try run("kubectl delete deploy/web --wait=false --cascade=" + policy, fault) {
      world in
      policy != "foreground" || world.all(Pod.self).isEmpty || !world.all(Deployment.self).isEmpty
    }
    let owners = world.all(ReplicaSet.self).map(\.ownerReferences.count)
    let counts = [world.all(Deployment.self).count, world.all(Pod.self).count] + owners
    #expect(counts == (policy == "orphan" ? [0, 4, 0] : [0, 0]))
  }

  @Test func aCustomResourceCanBeOrphaned() throws {
    var sandbox = Sandbox(continuing: Self.web)
    let definition = """
      spec: {group: x.io, scope: Namespaced, names: {plural: lamps, kind: Lamp},
      versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}
      """
    let owner =
      "{apiVersion: apps/v1, kind: Deployment, name: web, uid: \(sandbox.world.all(Deployment.self)[0].uid)}"
    try sandbox.expect(
      Workloads.apply(
        "apiextensions.k8s.io/v1", "CustomResourceDefinition", "lamps.x.io", definition))
    try sandbox.expect(Workloads.apply("x.io/v1", "Lamp", "a, ownerReferences: [\(owner)]", ""))
    try sandbox.expect("kubectl delete deploy/web --cascade=orphan")
    try sandbox.expect(
      "kubectl get lamp a -o jsonpath='<{.metadata.ownerReferences}>'", prints: "<>")
  }

  @Test(arguments: faults) func aDeletedNamespaceLeavesNothing(fault: [String]) throws {
    let world = try run(
      "kubectl create ns test",
      [
        "unbreak", "continue", "kubectl -n test create deployment app --image=nginx", "break 1",
        "kubectl delete ns test --wait=false",
      ] + fault)
    let left = world.api.store.tables.flatMap(\.records).filter {
      [$0.namespace, $0.name].contains("test")
    }.map(\.name)
    #expect(left == [])
  }

  /// The API server also fails while the new process opens its watches, which leaves some caches empty.
  @Test(arguments: [0, 3, 6, 12, 24, 36]) func aNewControllerManagerChangesNothing(watches: Int)
    throws
  {
    var sandbox = Sandbox(continuing: try Testbed.of(seed: 1).console)
    try sandbox.type("sleep 30")
    let revision = sandbox.world.api.store.revision
    for line in ["crash kube-controller-manager", "break 1", "step"] { try sandbox.type(line) }
    for _ in 0..<500 where sandbox.world.api.watches.kinds(of: .controllerManager).count < watches {
      try sandbox.type("step")
    }
    for line in ["stop kube-apiserver", "step 60", "start kube-apiserver", "unbreak", "sleep 60"] {
      try sandbox.type(line)
    }
    let rewritten = try sandbox.world.api.store.changes(since: revision)
      .filter { ![Catalog.leases, Catalog.events, Catalog.nodes].contains($0.kind) }.map(
        \.record.title)
    let isLeading = sandbox.world.controllers.elector?.isLeading
    #expect(rewritten == [] && isLeading == true)
  }
}
