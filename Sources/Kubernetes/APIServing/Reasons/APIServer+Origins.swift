import ClusterAPI
import Resources
import Store
import Tree

extension APIServer {
  /// The object that configures an admission plugin, with the path of the setting if it has one.
  package typealias PluginSetting = (record: any Record, field: String?)

  /// The admission plugin that sets a field if a new object omits it, for `why`. Nil if the value
  /// is an ordinary default.
  package func plugin(setting field: FieldPath.Field, of record: any Record) -> (
    name: String, object: PluginSetting?
  )? {
    func object<K: Kind>(_ kind: K.Type, _ name: String?, _ field: String? = nil) -> PluginSetting?
    {
      store.get(kind, ObjectKey(K.resource.isNamespaced ? record.namespace : "", name ?? "")).map {
        ($0, field)
      }
    }
    let names: [String] = field.path.names
    switch (record.resource.kind, names) {
    case ("PersistentVolumeClaim", ["spec", "storageClassName"]):
      return ("DefaultStorageClass", object(StorageClass.self, field.value.string))
    case ("Ingress", ["spec", "ingressClassName"]):
      return ("DefaultIngressClass", object(IngressClass.self, field.value.string))
    default: break
    }
    guard let pod = record as? Object<Pod>, names.count > 1, names[0] == "spec" else { return nil }
    let isInContainer: Bool =
      ["containers", "initContainers"].contains(names[1]) && names.count > 2
    switch names[isInContainer ? 2 : 1] {
    case "resources" where isInContainer:
      return ("LimitRanger", limitRange(setting: field, of: pod))
    case "serviceAccount", "serviceAccountName", "volumeMounts": return ("ServiceAccount", nil)
    case "volumes":
      let volume: Value? = FieldPath(steps: field.path.steps.prefix(3)).value(in: pod.tree)
      return volume?["name"]?.string?.hasPrefix("kube-api-access-") ?? true
        ? ("ServiceAccount", nil) : nil
    case "imagePullSecrets":
      return (
        "ServiceAccount",
        object(ServiceAccount.self, pod.spec.serviceAccountName, "imagePullSecrets")
      )
    case "priority":
      return ("Priority", object(PriorityClass.self, pod.spec.priorityClassName, "value"))
    case "priorityClassName", "preemptionPolicy":
      return ("Priority", object(PriorityClass.self, pod.spec.priorityClassName))
    case "tolerations": return ("DefaultTolerationSeconds", nil)
    case "overhead", "nodeSelector":
      return (
        "RuntimeClass", object(RuntimeClass.self, pod.tree[["spec", "runtimeClassName"]]?.string)
      )
    case "imagePullPolicy" where plugins.has("AlwaysPullImages", byDefault: false):
      return ("AlwaysPullImages", nil)
    default: return nil
    }
  }

  /// The LimitRange whose default matches the first quantity at or below a field, with the path of
  /// that default.
  private func limitRange(setting field: FieldPath.Field, of pod: Object<Pod>) -> PluginSetting? {
    let amounts: [FieldPath.Field] = [field] + FieldPath.fields(of: field.value, at: field.path)
    guard let amount = amounts.first(where: { $0.value.object == nil }),
      let name = amount.path.names.last
    else { return nil }
    let section: String = amount.path.names.contains("limits") ? "default" : "defaultRequest"
    for range in store.tables[Catalog.index(of: LimitRange.self)].sorted(namespace: pod.namespace) {
      let found: FieldPath.Field? = FieldPath.matches(
        section + "." + name, among: FieldPath.fields(of: range.tree)
      ).first { $0.value == amount.value }
      guard let steps = found?.path.steps else { continue }
      return (
        range,
        FieldPath(steps: steps.dropLast(amount.path.steps.count - field.path.steps.count)).text
      )
    }
    return nil
  }
}
