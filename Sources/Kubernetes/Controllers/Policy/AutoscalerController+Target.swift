import Resources
import Tree

extension AutoscalerController {
  /// The workload that an autoscaler's `scaleTargetRef` resolves to.
  struct Target {
    /// The error of the condition and event `FailedGetScale`.
    struct Failure: Error {
      let message: String
      /// The index of the target's kind in `Catalog.builtIn`, if only its name is wrong.
      var kind: Int?
    }

    let record: any Record
    /// An index into `Catalog.builtIn`.
    let kind: Int
    let replicas: Int32
    let selector: Selector?

    init(of scaler: Object<HorizontalPodAutoscaler>, _ cache: ClusterCache) throws(Failure) {
      let reference: ScaleTarget = scaler.spec.scaleTargetRef
      kind = try Self.kind(of: reference, cache)
      let resource: Resource = Catalog.builtIn[kind].resource
      guard resource.hasScale else { throw Self.noScale }
      let found: (any Record)? = cache.table(kind)[ObjectKey(scaler.namespace, reference.name)]
      switch found {
      case let object as Object<Deployment>:
        record = object
        replicas = object.spec.replicas ?? 1
        selector = object.spec.selector?.requirements
      case let object as Object<ReplicaSet>:
        record = object
        replicas = object.spec.replicas ?? 1
        selector = object.spec.selector?.requirements
      case let object as Object<StatefulSet>:
        record = object
        replicas = object.spec.replicas ?? 1
        selector = object.spec.selector?.requirements
      case let object as Object<ReplicationController>:
        record = object
        replicas = object.spec.replicas ?? 1
        selector = Selector(labels: object.spec.selector)
      default:
        throw Failure(
          message: "\(resource.groupResource) \(quoted(reference.name)) not found", kind: kind)
      }
    }

    func pods(_ cache: ClusterCache) -> [Object<Pod>] {
      cache.table(Catalog.pods).sorted(namespace: record.namespace) {
        selector?.matches($0.metadata.labels) ?? false
      }.compactMap { $0 as? Object<Pod> }
    }

    private static let noScale = Failure(
      message: "the server could not find the requested resource")

    /// Looks a kind up as the discovery REST mapper does: the version is ignored, and the kind may
    /// be in lowercase.
    private static func kind(of reference: ScaleTarget, _ cache: ClusterCache) throws(Failure)
      -> Int
    {
      let parts: [Substring] = reference.apiVersion.split(
        separator: "/", omittingEmptySubsequences: false)
      guard parts.count <= 2 else {
        throw Failure(message: "unexpected GroupVersion string: " + reference.apiVersion)
      }
      let referenceGroup: String = parts.count == 2 ? String(parts[0]) : ""
      func matches(_ group: String, _ kind: String) -> Bool {
        group == referenceGroup && [kind, kind.lowercased()].contains(reference.kind)
      }
      if let index = Catalog.builtIn.firstIndex(where: {
        matches($0.resource.group, $0.resource.kind)
      }) {
        return index
      }
      let isCustom: Bool = cache.table(Catalog.definitions).records.contains { record in
        let spec: Value? = record.tree["spec"]
        return matches(spec?["group"]?.string ?? "", spec?["names"]?["kind"]?.string ?? "")
      }
      if isCustom { throw noScale }
      throw Failure(
        message: "no matches for kind \(quoted(reference.kind)) in group \(quoted(referenceGroup))")
    }
  }
}
