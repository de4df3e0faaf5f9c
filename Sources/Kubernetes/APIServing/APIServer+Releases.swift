import ClusterAPI
import Resources
import Store
import Tree

// Request handling that depends on the API server's release.
extension APIServer {
  /// An empty list of validation errors in this release's format.
  package func newErrors() -> FieldErrors {
    var errors = FieldErrors(showsJSON: release.has(.invalidValuesAsJSON))
    errors.isHistoryLimitMutable = release.has(.mutableHistoryLimit)
    errors.allowsZeroSleep = release.has(.zeroSleep)
    return errors
  }

  /// True when an update of an absent object fails on its UID precondition instead of with NotFound.
  /// Newer servers get that far only for kinds that an update may create.
  func checksUIDOfAbsent(_ resource: Resource) -> Bool {
    !release.has(.updateOfAbsentNotFound) || resource.group == "rbac.authorization.k8s.io"
      || ["Endpoints", "Event", "Lease", "LimitRange", "Service"].contains(resource.kind)
  }

  /// True if objects of a kind have a `metadata.generation` in this release.
  func hasGeneration(_ kind: Int) -> Bool {
    countsGenerations[kind] || kind == Catalog.pods && release.has(.podGeneration)
  }

  /// Applies the defaults of pod-level resources, or drops them where their feature gate is off.
  func preparePodResources(_ spec: inout PodSpec) {
    guard release.has(.podGeneration), spec.rest["resources"] != nil else { return }
    if release.has(.podLevelResources) {
      spec.setDefaultPodRequests()
    } else {
      spec.rest["resources"] = nil
    }
  }

  /// Applies the validation rules that differ between releases.
  func validateReleaseRules(of record: any Record, _ errors: inout FieldErrors) {
    if release.has(.statefulSetTemplatesValidated), let set = record as? Object<StatefulSet> {
      set.body.validateTemplates(&errors)
    }
    if release.has(.scaleTargetNeedsGroup),
      let target = (record as? Object<HorizontalPodAutoscaler>)?.spec.scaleTargetRef,
      !target.apiVersion.contains("/"), target.kind != "ReplicationController"
    {
      errors.invalid(
        "spec.scaleTargetRef.apiVersion", string: target.apiVersion,
        "apiVersion must specify API group")
    }
    guard let (spec, path) = UsageWarnings.podSpec(of: record) else { return }
    if !release.has(.containerRestartPolicyAccepted), !(record is Object<StatefulSet>) {
      for index in spec.containers.indices where spec.containers[index].restartPolicy != nil {
        errors.forbidden(
          "\(path).containers[\(index)].restartPolicy", "may not be set for non-init containers")
      }
      for (index, container) in spec.initContainers.enumerated()
      where container.restartPolicy != nil {
        errors.checkOneOf(
          container.restartPolicy, "\(path).initContainers[\(index)].restartPolicy", "Always")
      }
    }
    guard release.has(.inPlaceResize) else { return }
    spec.validateResizePolicies(at: path, &errors)
    if release.has(.podLevelResources) { spec.validatePodResources(at: path, &errors) }
  }

  /// The warnings about APIs and fields that this release deprecates.
  func deprecations(_ request: Request, _ response: Response) -> [String] {
    if request.client.isClusterComponent { return [] }
    if types[request.kind].resource === Endpoints.resource, release.has(.warningOnEndpoints) {
      return ["v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice"]
    }
    if release.has(.warningOnExternalIPs), [.create, .update, .patch].contains(request.verb),
      request.subresource.isEmpty, let service = response.record as? Object<Service>,
      service.tree["spec"]?["externalIPs"]?.array?.isEmpty == false
    {
      return ["spec.externalIPs is deprecated and may no longer be implemented in some clusters"]
    }
    return []
  }
}
