import Resources
import Tree

/// Copies the Endpoints of a Service without a selector into EndpointSlices
/// (`pkg/controller/endpointslicemirroring`). The garbage collector removes the slices of deleted
/// Endpoints.
enum EndpointSliceMirroring {
  private static let name: String = "endpointslicemirroring-controller.k8s.io"

  /// True when the Endpoints with this key have mirrored slices or should have them.
  static func concerns(_ key: ObjectKey, _ tracker: EndpointSliceTracker, _ cache: ClusterCache)
    -> Bool
  {
    guard let endpoints = cache.get(Endpoints.self, key) else { return false }
    return isMirrored(endpoints, cache)
      || !tracker.slices(of: key, managedBy: name, cache).isEmpty
  }

  private static func isMirrored(_ endpoints: Object<Endpoints>, _ cache: ClusterCache) -> Bool {
    cache.get(Service.self, endpoints.key)?.spec.selector.isEmpty == true
      && endpoints.metadata.labels["endpointslice.kubernetes.io/skip-mirror"] != "true"
      && endpoints.metadata.annotations["control-plane.alpha.kubernetes.io/leader"] == nil
      && cache.get(Namespace.self, ObjectKey("", endpoints.namespace))?.metadata.isBeingDeleted
        != true
  }

  static func reconcile(_ tracker: inout EndpointSliceTracker, _ context: inout Reconciliation) {
    guard let endpoints = context.cache.get(Endpoints.self, context.key) else { return }
    var metadata = Metadata(
      name: "", namespace: endpoints.namespace, labels: endpoints.metadata.labels)
    metadata.generateName = endpoints.name + "-"
    metadata.ownerReferences = [endpoints.controllerReference]
    metadata.labels[EndpointSlice.serviceLabel] = endpoints.name
    metadata.labels[EndpointSlice.managerLabel] = name
    metadata.annotations = endpoints.metadata.annotations
    metadata.annotations["kubectl.kubernetes.io/last-applied-configuration"] = nil
    metadata.annotations["endpoints.kubernetes.io/last-change-trigger-time"] = nil
    EndpointSliceController.write(
      isMirrored(endpoints, context.cache) ? endpoints.body.slices : [], metadata,
      over: tracker.slices(of: context.key, managedBy: name, context.cache), &context
    ) { $0.annotations = metadata.annotations }
    tracker.expectWrites(of: context)
  }
}
