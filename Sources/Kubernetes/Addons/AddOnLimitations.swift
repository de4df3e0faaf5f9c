import Resources
import Simulation
import Store
import Tree

/// What a real cluster does when an add-on is down or half removed, where the model's add-on keeps working.
package enum AddOnLimitations {
  package static let tables: [LimitationTable] = [dependencies, webhook]

  /// An add-on, and the API access that it cannot work without.
  private struct AddOn {
    let name: String
    /// The end of its image's repository.
    let image: String
    let listed: [String]
    /// The API group of the definitions that it needs.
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

  private static let dependencies = LimitationTable(
    "Half-removed add-ons", prefix: Text("the failure of ", "插件故障："),
    [
      .init(
        ["an add-on without its RBAC permissions"],
        real: Text(
          "The real add-on logs forbidden errors and stops following the cluster once its watches end, and new pods of it do not work.",
          "真实的插件会记录 forbidden 错误，watch 结束后不再跟踪集群变化，新启动的 Pod 也无法工作。"),
        instead: Text(
          "Here it can keep working; check its access with kubectl auth can-i --as, and restore its role and binding.",
          "这里它可能继续工作；请用 kubectl auth can-i --as 检查权限，并恢复角色和绑定。")),
      .init(
        ["an add-on without its CustomResourceDefinitions"],
        real: Text(
          "The real add-on logs errors for the missing resource, and can fail when it restarts.",
          "真实的插件会因缺少该资源而报错，重启时可能失败。"),
        instead: Text(
          "Here it keeps running; apply the definitions again and restart its pods.",
          "这里它会继续运行；请重新应用这些定义并重启它的 Pod。")),
      .init(
        ["local-path-provisioner without its ConfigMap"],
        real: Text(
          "Its helper pods cannot mount their scripts, so new claims stay Pending.",
          "它的辅助 Pod 无法挂载脚本，新的 PVC 会一直处于 Pending。"),
        instead: Text(
          "Here a running provisioner keeps working; apply its manifest again.",
          "这里正在运行的制备器会继续工作；请重新应用它的清单。")),
    ])

  private static let webhook = LimitationTable(
    "The ingress-nginx webhook",
    prefix: Text("the ValidatingWebhookConfiguration ", "ValidatingWebhookConfiguration "),
    [
      .init(
        ["ingress-nginx-admission"],
        real: Text(
          "The real ingress-nginx installs it, and it outlives the namespace. While no controller is ready, creating or changing any Ingress fails with \"failed calling webhook\".",
          "真实的 ingress-nginx 会安装它，删除命名空间后它仍然存在。没有就绪的控制器时，创建或修改任何 Ingress 都会报 “failed calling webhook”。"
        ),
        instead: Text(
          "Here it does not exist, and Ingresses are stored anyway.", "这里没有该对象，Ingress 仍会被保存。"))
    ])

  /// The note for a user's request that would meet ingress-nginx's webhook or its configuration.
  package static func limitation(of request: Request, _ api: APIServer) -> Limitation? {
    let resource: Resource = api.types[request.kind].resource
    let writesIngress: Bool =
      resource === Ingress.resource && request.subresource.isEmpty
      && [.create, .update, .patch].contains(request.verb)
    let readsWebhook: Bool =
      resource === ValidatingWebhookConfiguration.resource
      && (request.verb == .list || request.name == "ingress-nginx-admission")
    // The ClusterRole is installed and left behind together with the real configuration.
    guard writesIngress || readsWebhook,
      api.store.get(ClusterRole.self, ObjectKey("", "ingress-nginx")) != nil
    else { return nil }
    let endpoints = api.store.get(
      Endpoints.self, ObjectKey("ingress-nginx", "ingress-nginx-controller"))
    let isReady: Bool = endpoints?.body.subsets.contains { !$0.addresses.isEmpty } ?? false
    return writesIngress && isReady ? nil : webhook["ingress-nginx-admission"]
  }

  /// The notes for the installed add-ons that a user's change leaves without something they need.
  package static func limitations(after change: Change, _ api: APIServer) -> [Limitation] {
    let record: any Record = change.record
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

  private static func installed(_ api: APIServer) -> [(addOn: AddOn, user: User)] {
    [Catalog.index(of: Deployment.self), Catalog.index(of: DaemonSet.self)].flatMap { kind in
      api.store.tables[kind].records.flatMap { addOns(in: $0, api) }
    }
  }

  /// The add-ons that a workload runs. None during an uninstall, which deletes the namespace or ServiceAccount first.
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
