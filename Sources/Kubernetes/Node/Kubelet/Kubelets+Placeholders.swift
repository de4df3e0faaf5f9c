import Resources
import Simulation

extension Kubelets {
  /// Ends the pull back-off of the containers that wait for these images. Returns the pod of each, to be synced.
  package mutating func resetPullBackOff(for references: [String]) -> [(node: String, uid: String)]
  {
    var pods: [(node: String, uid: String)] = []
    let images: [String] = references.map { ImageName($0).normalized }
    for node in names {
      for uid in (self[node]?.workers.values.map(\.uid) ?? []).sortedByBytes() {
        guard let worker = self[node]?.worker(uid) else { continue }
        for container in worker.allContainers where container.imageBackOff > 0 {
          guard let spec = worker.pod.spec.container(container.name), !container.isRunning,
            images.contains(ImageName(spec.image).normalized)
          else { continue }
          changeContainer(at: .container(node: node, pod: uid, name: spec.name)) {
            $0.notBefore = nil
          }
          pods.append((node, uid))
        }
      }
    }
    return pods
  }
}
