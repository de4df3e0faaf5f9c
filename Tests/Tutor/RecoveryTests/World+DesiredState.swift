import Cluster
import Resources
import Store
import Tree

extension World {
  /// Checks that every object and container has reached its desired state.
  func checkDesiredState() throws(Violation) {
    for component in essentialComponents {
      try require(outage(of: component) == nil, "every component runs", "\(component)")
    }
    try checkNodes()
    for (kind, table) in api.store.tables.enumerated() where kind != Catalog.events {
      for record in table.records {
        try require(!record.isBeingDeleted, "deletions finish", record.title)
      }
    }
    try checkPods()
    try checkWorkloads()
    try checkServices()
    for container in dockers.flatMap(\.containers) where container.name != "once" {
      let state = ["stopped", "failing"].contains(container.name) ? "exited" : "running"
      try require(container.state.rawValue == state, "a restart policy holds", container.name)
    }
  }

  private func checkNodes() throws(Violation) {
    for node in all(Node.self) {
      try require(
        node.status.condition("Ready")?.status == "True"
          && !node.spec.taints.contains { $0.key.hasPrefix("node.kubernetes.io/") },
        "nodes are ready", node.name)
      try require(
        api.watches.kinds(of: .kubelet(node.name)).count == 2, "a kubelet has its watches",
        node.name)
      try require(
        api.watches.hasWatch(.flanneld(node.name), Catalog.nodes)
          || node.metadata.annotations[FlannelAnnotation.backendType] == nil,
        "flanneld has its watch", node.name)
    }
  }

  private func checkPods() throws(Violation) {
    let pods = all(Pod.self).filter(\.isActive)
    for pod in pods {
      try require(pod.isReady, "pods are ready", "\(pod.name) on \(pod.spec.nodeName)")
      let kubelet = kubelets[pod.spec.nodeName]
      let worker = kubelet?.worker(pod.runtimeUID)
      try require(
        worker?.address == pod.status.podIP && kubelet?.address == pod.status.hostIP
          && worker?.containers.allSatisfy(\.isRunning) == true,
        "a pod's status is true", pod.name)
    }
    for worker in kubelets.names.flatMap({ kubelets[$0]?.workers.values ?? [] })
    where !worker.hasNoLiveContainers {
      try require(
        pods.contains { $0.runtimeUID == worker.uid }, "only listed pods run", worker.pod.name)
    }
  }

  private func checkWorkloads() throws(Violation) {
    let pods = all(Pod.self).filter(\.isActive)
    func check(_ record: any Record, _ desired: Int, _ fields: [String]) throws(Violation) {
      let status = record.tree["status"]
      var counts = fields.map { Int(status?[$0]?.int ?? 0) }
      if !(record is Object<Deployment>) {
        let own = pods.filter { $0.metadata.controllerUID == record.uid }
        let image = record.tree[["spec", "template", "spec", "containers"]]?.array?[0]["image"]?
          .string
        counts += [own.count, own.count { $0.spec.containers[0].image == image }]
      }
      try require(
        counts.allSatisfy { $0 == desired }
          && status?["observedGeneration"]?.int == record.metadata.generation,
        "a workload has its replicas", "\(record.title) has \(counts) of \(desired)")
    }
    let fields = ["replicas", "readyReplicas", "availableReplicas"]
    for set in all(ReplicaSet.self) { try check(set, Int(set.spec.replicas ?? 1), fields) }
    for set in all(StatefulSet.self) {
      try check(set, Int(set.spec.replicas ?? 1), fields + ["updatedReplicas"])
    }
    for deployment in all(Deployment.self) {
      try check(deployment, Int(deployment.spec.replicas ?? 1), fields + ["updatedReplicas"])
    }
    for set in all(DaemonSet.self) {
      try check(
        set, kubelets.names.count,
        ["desiredNumberScheduled", "numberReady", "updatedNumberScheduled"])
    }
    for job in all(Job.self) {
      try require(
        job.status.condition("Complete") != nil && job.status.succeeded == job.spec.completions
          && job.status.terminating == 0,
        "Jobs complete", job.name)
    }
  }

  private func checkServices() throws(Violation) {
    let pods = all(Pod.self).filter(\.isActive)
    for service in all(Service.self) where !service.spec.selector.isEmpty {
      let expected = pods.filter { pod in
        pod.namespace == service.namespace
          && service.spec.selector.allSatisfy { pod.metadata.labels[$0.key] == $0.value }
      }.map(\.status.podIP).sorted()
      let sliced = all(EndpointSlice.self).filter { $0.metadata.controllerUID == service.uid }
        .flatMap { $0.tree["endpoints"]?.array ?? [] }.filter { $0["conditions"]?["ready"] == true }
        .compactMap { $0["addresses"]?.array?.first?.string }
      let subsets = api.store.get(Endpoints.self, service.key)?.tree["subsets"]?.array ?? []
      let listed = subsets.flatMap { $0["addresses"]?.array ?? [] }.compactMap { $0["ip"]?.string }
      try require(
        sliced.sorted() == expected && listed.sorted() == expected, "endpoints are the ready pods",
        "\(service.name) has \(sliced) and \(listed) for \(expected)")
    }
  }
}
