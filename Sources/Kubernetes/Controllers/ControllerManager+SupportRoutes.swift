import Resources
import Store

/// Routes to the controllers of endpoints, storage, quotas, budgets and scaling.
extension ControllerManager {
  private static let endpointsKind: Int = Catalog.index(of: Endpoints.self)

  /// True when controllers maintain a Service's Endpoints and EndpointSlices.
  private func needsEndpoints(_ service: ObjectKey) -> Bool {
    cache.get(Service.self, service)?.spec.selector.isEmpty == false
      && cache.get(Namespace.self, ObjectKey("", service.namespace))?.metadata.isBeingDeleted
        == false
  }

  mutating func addSupportRoutes(
    _ kind: Int, old: (any Record)?, new: (any Record)?, _ routes: inout [Route]
  ) {
    guard let record = new ?? old else { return }
    for key in quotas.observe(old, new) { routes.append(Route(controller: .quota, key: key)) }
    switch kind {
    case Catalog.services:
      let selector = (new as? Object<Service>)?.spec.selector ?? [:]
      serviceMembers.set(
        record.key, selector.isEmpty ? nil : Selector(labels: selector), cache)
      routes.append(Route(controller: .endpoints, key: record.key))
      routes.append(Route(controller: .endpointSlice, key: record.key))
      routes += mirroringRoutes(record.key)
    // The endpoints controller does not revert an edit to Endpoints, because
    // `NewEndpointController` watches only for their deletion.
    case Self.endpointsKind where new != nil: routes += mirroringRoutes(record.key)
    case Self.endpointsKind:
      if needsEndpoints(record.key) {
        routes.append(Route(controller: .endpoints, key: record.key))
      }
    case Catalog.endpointSlices:
      for service in slices.observe(old as? Object<EndpointSlice>, new as? Object<EndpointSlice>) {
        if needsEndpoints(service) {
          routes.append(Route(controller: .endpointSlice, key: service))
        }
        routes += mirroringRoutes(service)
      }
    case Catalog.certificateRequests where new != nil:
      routes.append(Route(controller: .certificateSigning, key: record.key))
    case Catalog.secrets where TokenController.account(of: record) != nil:
      routes.append(Route(controller: .token, key: record.key))
    case Catalog.serviceAccounts where new == nil:
      routes += cache.all(Secret.self)
        .filter {
          $0.namespace == record.namespace && TokenController.account(of: $0) == record.name
        }
        .map { Route(controller: .token, key: $0.key) }
    case Catalog.quotas: routes.append(Route(controller: .quota, key: record.key))
    case Catalog.disruptionBudgets:
      let budget = new as? Object<PodDisruptionBudget>
      budgetMembers.set(record.key, budget?.spec.selector?.requirements, cache)
      routes.append(Route(controller: .disruption, key: record.key))
    case Catalog.autoscalers where new == nil: autoscalers.forget(record.key)
    case Catalog.autoscalers: routes += autoscalerRoutes(old, new)
    case Catalog.clusterRoles:
      routes += RoleAggregationController.dependents(on: record, cache).map {
        Route(controller: .roleAggregation, key: $0)
      }
    case Catalog.claims, Catalog.volumes, Catalog.storageClasses:
      routes += storageRoutes(kind, old: old, new: new)
    case Catalog.pods:
      if let pod = new as? Object<Pod>, !pod.spec.nodeName.isEmpty,
        !pod.metadata.isBeingDeleted || old == nil,
        cache.get(Node.self, ObjectKey("", pod.spec.nodeName)) == nil
      {
        unknownNodes.insert(pod.spec.nodeName)
      }
      for key in volumes.observe(old as? Object<Pod>, new as? Object<Pod>) {
        routes.append(Route(controller: .volumeBinder, key: key))
      }
    case Catalog.nodes:
      if new == nil {
        routes.append(Route(controller: .podGarbageCollector, key: record.key))
      } else {
        deletedNodes.remove(record.name)
        unknownNodes.remove(record.name)
        if let node = new as? Object<Node>, PodGarbageCollector.isOutOfService(node) {
          routes.append(Route(controller: .podGarbageCollector, key: record.key))
        }
      }
    case Catalog.deployments, Catalog.statefulSets, Catalog.replicaSets,
      Catalog.replicationControllers:
      routes += budgetRoutes(old, new)
    default: break
    }
  }

  private func mirroringRoutes(_ key: ObjectKey) -> [Route] {
    EndpointSliceMirroring.concerns(key, slices, cache)
      ? [Route(controller: .endpointSliceMirroring, key: key)] : []
  }

  private func autoscalerRoutes(_ old: (any Record)?, _ new: (any Record)?) -> [Route] {
    guard let scaler = new as? Object<HorizontalPodAutoscaler> else { return [] }
    // The controller writes its own status; only a change of the spec needs a reconcile.
    if let before = old as? Object<HorizontalPodAutoscaler>, before.body.spec == scaler.body.spec {
      return []
    }
    return [Route(controller: .autoscaler, key: scaler.key)]
  }

  /// Routes to the namespace's PodDisruptionBudgets when a workload's spec or owner changes,
  /// because their expected pod counts depend on both.
  private func budgetRoutes(_ old: (any Record)?, _ new: (any Record)?) -> [Route] {
    guard let record = new ?? old, cache.table(Catalog.disruptionBudgets).count > 0 else {
      return []
    }
    let hasSameSpec: Bool = old?.metadata.generation == new?.metadata.generation
    if hasSameSpec, old?.controllerUID == new?.controllerUID { return [] }
    return cache.all(PodDisruptionBudget.self).filter { $0.namespace == record.namespace }.map {
      Route(controller: .disruption, key: $0.key)
    }
  }

  private mutating func storageRoutes(
    _ kind: Int, old: (any Record)?, new: (any Record)?
  ) -> [Route] {
    guard let record = new ?? old else { return [] }
    switch kind {
    case Catalog.claims:
      let abandoned: [ObjectKey] = volumes.observe(
        claim: old as? VolumeBinder.Claim, new as? VolumeBinder.Claim)
      return [Route(controller: .volumeBinder, key: record.key)]
        + abandoned.map { Route(controller: .volume, key: $0) }
    case Catalog.volumes:
      let claims: [ObjectKey] = volumes.observe(
        volume: old as? Object<PersistentVolume>, new as? Object<PersistentVolume>)
      return [Route(controller: .volume, key: record.key)]
        + claims.map { Route(controller: .volumeBinder, key: $0) }
    default: return volumes.waitingClaims.map { Route(controller: .volumeBinder, key: $0) }
    }
  }
}
