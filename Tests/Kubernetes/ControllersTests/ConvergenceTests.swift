import ClusterAPI
import Resources
import Simulation
import Store
import Testing
import Tree

/// Expected states follow the Kubernetes documentation of each workload, and "Garbage Collection".
@Suite struct ConvergenceTests {
  /// A workload named `web`, whose pods have the label `app=web`.
  private func workload(_ fields: String, podFields: String = "") -> String {
    """
    {"metadata":{"name":"web"},"spec":{\(fields),"template":{"metadata":{"labels":{"app":"web"}},
    "spec":{\(podFields)"containers":[{"name":"c","image":"v0"}]}}}}
    """
  }

  private let selector = #""selector":{"matchLabels":{"app":"web"}}"#

  private func image(_ name: String) -> String {
    #"{"spec":{"template":{"spec":{"containers":[{"name":"c","image":"\#(name)"}]}}}}"#
  }

  /// Creates a workload, and disturbs it while requests fail. Checks that all pods end up ready with
  /// the last image, and that a new controller manager finds nothing to change.
  private func disturb<K: Kind>(_ kind: K.Type, seed: Int, resize: (inout ControlPlane) -> Void)
    -> ControlPlane
  {
    var plane = ControlPlane(seed: seed)
    plane.isFlaky = true
    let service =
      #"{"metadata":{"name":"web"},"spec":{"selector":{"app":"web"},"ports":[{"port":80}]}}"#
    plane.send(.create, Service.self, "", service)
    plane.send(.create, kind, "", workload(selector))
    var last = "v0"
    for _ in 0..<6 {
      for _ in 0..<plane.random.below(60) { plane.step() }
      switch plane.random.below(5) {
      case 0: plane.restartManager()
      case 1:
        if let pod = plane.all(Pod.self).first { plane.send(.delete, Pod.self, pod.name) }
      case 2:
        last = "v\(plane.random.below(3))"
        plane.send(.patch, kind, "web", image(last))
      default: resize(&plane)
      }
    }
    plane.settle()
    let pods = plane.all(Pod.self)
    let wrong = pods.filter { !$0.isReady || $0.spec.containers[0].image != last }.map(\.name)
    #expect(wrong == [])
    let endpoints = plane.all(EndpointSlice.self).flatMap { $0.tree["endpoints"]?.array ?? [] }
    let targets = endpoints.compactMap { $0["targetRef"]?["name"]?.string }.sorted()
    #expect(targets == pods.map(\.name))
    let revision = plane.api.store.revision
    plane.restartManager()
    plane.settle()
    let rewritten = plane.api.store.history.filter { $0.revision > revision }.map(\.key.name)
    #expect(rewritten == [])
    return plane
  }

  private func scale<K: Kind>(_ kind: K.Type, _ plane: inout ControlPlane) -> Int {
    let replicas = plane.random.below(5)
    plane.send(.patch, kind, "web", #"{"spec":{"replicas":\#(replicas)}}"#)
    return replicas
  }

  @Test(arguments: 1...8) func aDeploymentConverges(seed: Int) {
    var replicas = 1
    let plane = disturb(Deployment.self, seed: seed) { replicas = scale(Deployment.self, &$0) }
    let status = plane.all(Deployment.self)[0].status
    let counts = [status.replicas, status.updatedReplicas, status.availableReplicas].map(Int.init)
    #expect(counts + [plane.all(Pod.self).count] == Array(repeating: replicas, count: 4))
  }

  @Test(arguments: 1...8) func aStatefulSetConverges(seed: Int) {
    var replicas = 1
    let plane = disturb(StatefulSet.self, seed: seed) { replicas = scale(StatefulSet.self, &$0) }
    let expected = (0..<replicas).map { "web-\($0)" }
    #expect(plane.all(Pod.self).map(\.name) == expected)
  }

  @Test(arguments: 1...8) func aDaemonSetConverges(seed: Int) {
    let plane = disturb(DaemonSet.self, seed: seed) { $0.addNode("n\($0.all(Node.self).count)") }
    let nodes = plane.all(Pod.self).map(\.spec.nodeName).sorted()
    #expect(nodes == plane.all(Node.self).map(\.name))
  }

  /// The defaults of 25% allow 4 replicas one extra pod and one unavailable pod.
  @Test(arguments: 1...8) func aRollingUpdateStaysWithinItsLimits(seed: Int) {
    var plane = ControlPlane(seed: seed)
    plane.send(.create, Deployment.self, "", workload(selector + #","replicas":4"#))
    plane.settle()
    plane.send(.patch, Deployment.self, "web", image("v1"))
    plane.settle { plane in
      let wanted = plane.all(ReplicaSet.self).reduce(0) { $0 + ($1.spec.replicas ?? 0) }
      return wanted <= 5 && plane.all(Pod.self).count { $0.isReady && !$0.isBeingDeleted } >= 3
    }
    let images = plane.all(Pod.self).map { $0.spec.containers[0].image }
    #expect(images == ["v1", "v1", "v1", "v1"])
  }

  @Test(arguments: 1...8) func aJobRunsEachCompletionOnce(seed: Int) {
    var plane = ControlPlane(seed: seed)
    // The Job controller keeps no expectations, so it needs to see the pods that it has created.
    plane.watchesLag = false
    let job = workload(#""completions":5,"parallelism":2"#, podFields: #""restartPolicy":"Never","#)
    plane.send(.create, Job.self, "", job)
    plane.settle { $0.all(Pod.self).count { $0.status.phase == "Pending" } <= 2 }
    let counts = [Int(plane.all(Job.self)[0].status.succeeded), plane.all(Pod.self).count]
    #expect(counts == [5, 5])
  }

  @Test(arguments: 1...4, [Propagation.background, .foreground, .orphan])
  func deletionPropagates(seed: Int, policy: Propagation) {
    var plane = ControlPlane(seed: seed)
    plane.send(.create, Deployment.self, "", workload(selector + #","replicas":2"#))
    plane.settle()
    plane.isFlaky = true
    plane.send(.delete, Deployment.self, "web", propagation: policy)
    plane.settle { plane in
      policy != .foreground || plane.all(Pod.self).isEmpty || !plane.all(Deployment.self).isEmpty
    }
    let owners = plane.all(ReplicaSet.self).map(\.ownerReferences.count)
    let counts = [plane.all(Deployment.self).count, plane.all(Pod.self).count] + owners
    #expect(counts == (policy == .orphan ? [0, 2, 0] : [0, 0]))
  }

  @Test func aCustomResourceCanBeOrphaned() {
    var plane = ControlPlane(seed: 1)
    let definition = """
      {"metadata":{"name":"lamps.x.io"},"spec":{"group":"x.io","scope":"Namespaced",
      "names":{"plural":"lamps","kind":"Lamp"},"versions":[{"name":"v1","served":true,"storage":true,
      "schema":{"openAPIV3Schema":{"type":"object"}}}]}}
      """
    plane.send(.create, CustomResourceDefinition.self, "", definition)
    plane.send(.create, Secret.self, "", #"{"metadata":{"name":"owner"}}"#)
    let lamps = plane.api.types.count - 1
    var request = Request(.create, lamps, namespace: "test")
    let owners: Value = [plane.all(Secret.self)[0].controllerReference.tree]
    request.body = .tree([
      "apiVersion": "x.io/v1", "kind": "Lamp",
      "metadata": ["name": "a", "ownerReferences": owners],
    ])
    _ = plane.handle(request)
    plane.send(.delete, Secret.self, "owner", propagation: .orphan)
    plane.settle()
    let owned = plane.api.store.tables[lamps].sorted().map(\.ownerReferences.count)
    #expect(owned == [0] && plane.all(Secret.self).isEmpty)
  }

  @Test(arguments: 1...4) func aDeletedNamespaceLeavesNothing(seed: Int) {
    var plane = ControlPlane(seed: seed)
    plane.send(.create, Deployment.self, "", workload(selector + #","replicas":3"#))
    for _ in 0..<plane.random.below(80) { plane.step() }
    plane.send(.delete, Namespace.self, "test")
    plane.settle()
    let left = plane.api.store.tables.flatMap { $0.sorted() }.map(\.name)
    #expect(left == ["n0", "n1"])
  }
}
