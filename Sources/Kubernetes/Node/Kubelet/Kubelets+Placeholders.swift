import Resources
import Simulation

extension Kubelets {
  /// Replaces a node's images. Returns the pods that were waiting for one of the new images.
  package mutating func setImages(_ images: [String], node: String) -> [(node: String, uid: String)]
  {
    let added: [String] = images.filter { self[node]?.images.contains($0) == false }
    change(node) {
      $0.images = Set(images)
      $0.reports.imageCount = -1
    }
    return added.isEmpty ? [] : resetPullBackOff(for: added)
  }

  /// Ends the pull back-off of the containers that wait for these images. Returns the pod of each, to be synced.
  package mutating func resetPullBackOff(for references: [String]) -> [(node: String, uid: String)]
  {
    var pods: [(node: String, uid: String)] = []
    let images: [String] = references.map { ImageName($0).normalized }
    for node in names {
      for uid in (self[node]?.workers.values.map(\.uid) ?? []).sortedByBytes() {
        guard let worker = self[node]?.worker(uid) else { continue }
        for container in worker.allContainers
        where container.imageBackOff > 0 || container.reason == "ErrImageNeverPull" {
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
