import ClusterAPI
import Resources
import Store
import Tree

/// Gives a pod the overhead, node selector and tolerations of its RuntimeClass (`plugin/pkg/admission/runtimeclass`).
enum RuntimeClassAdmission {
  static func admit(_ pod: inout Pod, _ metadata: Metadata, _ store: Store) throws(Status) {
    guard let name = pod.spec.rest["runtimeClassName"]?.string else { return }
    guard let runtime = store.get(RuntimeClass.self, ObjectKey("", name))?.body else {
      throw .forbidden(
        Pod.resource, metadata.name, "pod rejected: RuntimeClass \(quoted(name)) not found")
    }
    if let overhead = runtime.overhead["podFixed"] { pod.spec.rest["overhead"] = overhead }
    for (key, value) in runtime.scheduling["nodeSelector"]?.object ?? Fields() {
      if let existing = pod.spec.nodeSelector[key], existing != value.string {
        throw .forbidden(
          Pod.resource, metadata.name,
          "conflict: runtimeClass.scheduling.nodeSelector[\(key)] = \(value.string ?? ""); pod.spec.nodeSelector[\(key)] = \(existing)"
        )
      }
      pod.spec.nodeSelector[key] = value.string
    }
    let tolerations = (try? [Toleration](tree: runtime.scheduling["tolerations"] ?? [])) ?? []
    pod.spec.tolerations += tolerations.filter { !pod.spec.tolerations.contains($0) }
  }
}
