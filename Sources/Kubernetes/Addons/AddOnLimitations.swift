import Messages
import Resources
import Simulation
import Store
import Tree

/// Notes for cases in which a simulated add-on keeps working although a real one would fail, such
/// as after its RBAC rules or CRDs are deleted.
package enum AddOnLimitations {
  package static let tables: [LimitationTable] = [dependencies, webhook]

  /// An add-on, and the API access that it cannot work without.
  private struct AddOn {
    let name: String
    /// A suffix of the image's repository name, which identifies the add-on.
    let image: String
    /// The resources that it must be allowed to list and watch.
    let listed: [String]
    /// The API group of the CRDs that it needs.
    var group: String?
  }

  private static let addOns: [AddOn] = [
    AddOn(
      name: "CoreDNS", image: "/coredns",
      listed: ["services", "namespaces", "endpointslices.discovery.k8s.io"]),
    AddOn(
      name: "kube-proxy", image: "/kube-proxy",
      listed: ["services", "endpointslices.discovery.k8s.io"]),
    AddOn(name: "flannel", image: "/flannel", listed: ["nodes"]),
    AddOn(
      name: "local-path-provisioner", image: "/local-path-provisioner",
      listed: ["persistentvolumeclaims", "persistentvolumes", "storageclasses.storage.k8s.io"]),
    AddOn(
      name: "Calico", image: "calico/node", listed: Felix.watched, group: "crd.projectcalico.org"),
    AddOn(
      name: "ingress-nginx", image: "ingress-nginx/controller",
      listed: ["services", "ingresses.networking.k8s.io"]),
    AddOn(
      name: "NGINX Gateway Fabric", image: "/nginx-gateway-fabric",
      listed: ["services", "gateways.gateway.networking.k8s.io"], group: "gateway.networking.k8s.io"
    ),
  ]

  private static let dependencies = LimitationTable("Half-removed add-ons", in: .ingress)

  private static let webhook = LimitationTable("The ingress-nginx webhook", in: .ingress)

  /// The note for a request that would involve ingress-nginx's admission webhook, which is not
  /// simulated: a read of its configuration, or a write to an Ingress while the controller is not
  /// ready.
  package static func limitation(of request: Request, _ api: APIServer) -> Limitation? {
    let resource: Resource = api.types[request.kind].resource
    let writesIngress: Bool =
      resource === Ingress.resource && request.subresource.isEmpty
      && [.create, .update, .patch].contains(request.verb)
    let readsWebhook: Bool =
      resource === ValidatingWebhookConfiguration.resource
      && (request.verb == .list || request.name == "ingress-nginx-admission")
    // The ClusterRole indicates that the real webhook configuration would exist, because the two
    // are installed together and both outlive the namespace.
    guard writesIngress || readsWebhook,
      api.store.get(ClusterRole.self, ObjectKey("", "ingress-nginx")) != nil
    else { return nil }
    let binding = api.store.get(ClusterRoleBinding.self, ObjectKey("", "ingress-nginx"))
    let namespace: String = binding?.body.subjects.first?.namespace ?? "ingress-nginx"
    let endpoints = api.store.get(
      Endpoints.self, ObjectKey(namespace, "ingress-nginx-controller"))
    let isReady: Bool = endpoints?.body.subsets.contains { !$0.addresses.isEmpty } ?? false
    return writesIngress && isReady ? nil : webhook["ingress-nginx-admission"]
  }

  /// The notes for the installed add-ons that a user's change leaves without something they need.
  package static func limitations(after change: Change, _ api: APIServer) -> [Limitation] {
    let record: any Record = change.record
    // Helm creates the ConfigMap before there is a controller to report its keys.
    if let map = change.new as? Object<ConfigMap>,
      map.metadata.labels["helm.sh/chart"]?.hasPrefix("ingress-nginx-") == true
    {
      return map.body.data.compactMap { IngressLimitations.settings[$0.key] }
    }
    if record.resource.group == "rbac.authorization.k8s.io", change.old != nil {
      return installed(api).compactMap { missingAccess(of: $0.addOn, as: $0.user, api) }
    }
    if change.new == nil, let definition = record as? Object<CustomResourceDefinition> {
      return installed(api).filter { $0.addOn.group == definition.spec.group }.compactMap {
        dependencies[
          "an add-on without its CustomResourceDefinitions", shownAs: "\($0.addOn.name) (CRD)"]
      }
    }
    if change.new == nil, record is Object<ConfigMap>, record.name == "local-path-config",
      installed(api).contains(where: { $0.addOn.name == "local-path-provisioner" })
    {
      return dependencies[
        "local-path-provisioner without its ConfigMap",
        shownAs: "local-path-provisioner (ConfigMap)"
      ].map { [$0] } ?? []
    }
    guard change.new != nil else { return [] }
    return addOns(in: record, api).compactMap { missingAccess(of: $0.addOn, as: $0.user, api) }
  }

  private static func missingAccess(of addOn: AddOn, as user: User, _ api: APIServer) -> Limitation?
  {
    let isAllowed: Bool = addOn.listed.allSatisfy {
      api.allows(user, "list", $0) && api.allows(user, "watch", $0)
    }
    if isAllowed { return nil }
    return dependencies["an add-on without its RBAC permissions", shownAs: "\(addOn.name) (RBAC)"]
  }

  package static func hasCalico(_ api: APIServer) -> Bool {
    installed(api).contains { $0.addOn.name == "Calico" }
  }

  private static func installed(_ api: APIServer) -> [(addOn: AddOn, user: User)] {
    [Catalog.index(of: Deployment.self), Catalog.index(of: DaemonSet.self)].flatMap { kind in
      api.store.tables[kind].records.flatMap { addOns(in: $0, api) }
    }
  }

  /// The add-ons that a workload runs, with their ServiceAccount users. Empty during an uninstall,
  /// which deletes the namespace or ServiceAccount first.
  private static func addOns(in record: any Record, _ api: APIServer) -> [(
    addOn: AddOn, user: User
  )] {
    guard
      let spec: PodSpec = (record as? Object<Deployment>)?.spec.template.spec
        ?? (record as? Object<DaemonSet>)?.spec.template.spec
    else { return [] }
    let repositories: [Substring] = spec.containers.map { $0.image.prefix { $0 != ":" } }
    let found: [AddOn] = addOns.filter { addOn in
      // CoreDNS elsewhere is an ordinary DNS server, which needs no API access.
      (addOn.name != "CoreDNS" || record.namespace == "kube-system")
        && repositories.contains { $0.hasSuffix(addOn.image) }
    }
    let account: String = spec.serviceAccountName.isEmpty ? "default" : spec.serviceAccountName
    guard !found.isEmpty,
      api.store.get(ServiceAccount.self, ObjectKey(record.namespace, account)) != nil,
      api.store.get(Namespace.self, ObjectKey("", record.namespace))?.metadata.isBeingDeleted
        == false
    else { return [] }
    return found.map { ($0, User(serviceAccount: account, in: record.namespace)) }
  }
}
