import ClusterAPI
import Resources
import Store
import Tree

/// Sets a pod's priority and preemption policy from its PriorityClass
/// (`plugin/pkg/admission/priority`).
enum PriorityAdmission {
  static func admit(_ pod: inout Pod, _ metadata: Metadata, _ store: Store) throws(Status) {
    let found = try priorityClass(of: pod, metadata, store)
    if pod.spec.priorityClassName.isEmpty, let found { pod.spec.priorityClassName = found.name }
    let value = found?.body.value ?? 0
    if let specified = pod.spec.priority, specified != value {
      throw .forbidden(
        Pod.resource, metadata.name,
        "the integer value of priority (\(specified)) must not be provided in pod spec; priority admission controller computed \(value) from the given PriorityClass name"
      )
    }
    pod.spec.priority = value
    let policy = found?.body.preemptionPolicy ?? "PreemptLowerPriority"
    if let specified = pod.spec.preemptionPolicy, specified != policy {
      throw .forbidden(
        Pod.resource, metadata.name,
        "the string value of PreemptionPolicy (\(specified)) must not be provided in pod spec; priority admission controller computed \(policy) from the given PriorityClass name"
      )
    }
    pod.spec.preemptionPolicy = policy
  }

  private static func priorityClass(
    of pod: Pod, _ metadata: Metadata, _ store: Store
  ) throws(Status) -> Object<PriorityClass>? {
    let name = pod.spec.priorityClassName
    if name.isEmpty { return defaultClass(store) }
    guard let found = store.get(PriorityClass.self, ObjectKey("", name)) else {
      throw .forbidden(
        Pod.resource, metadata.name, "no PriorityClass with name \(name) was found"
      ).because(
        APIServer.missing(
          Catalog.index(of: PriorityClass.self), ObjectKey("", name), metadata, "priorityClassName",
          store))
    }
    return found
  }

  /// The global default class. If there are several, the one with the lowest value wins.
  private static func defaultClass(_ store: Store) -> Object<PriorityClass>? {
    store.tables[Catalog.index(of: PriorityClass.self)].records
      .compactMap { $0 as? Object<PriorityClass> }.filter(\.body.globalDefault)
      .min { $0.body.value < $1.body.value }
  }

  /// Rejects a second global default class.
  static func admit(_ new: Object<PriorityClass>, _ store: Store) throws(Status) {
    guard new.body.globalDefault, let existing = defaultClass(store), existing.name != new.name
    else {
      return
    }
    throw .forbidden(
      PriorityClass.resource, new.name,
      "PriorityClass \(existing.name) is already marked as default. Only one default can exist")
  }
}
