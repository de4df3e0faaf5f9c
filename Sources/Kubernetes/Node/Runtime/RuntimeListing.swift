import Simulation

/// A container as a runtime lists it (CRI's `ListContainers`).
package struct ListedContainer: Hashable, Sendable {
  package let id: String
  package let image: String
  package let createdAt: Instant
  /// `Running` or `Exited`.
  package let state: String
  package let name: String
  package let attempt: Int32
  package let exitCode: Int32
  package let sandbox: ListedSandbox
  package let place: ProcessContext.Place
}

/// A pod's sandbox as a runtime lists it (CRI's `ListPodSandbox`).
package struct ListedSandbox: Hashable, Sendable {
  package let id: String
  package let createdAt: Instant
  package let isReady: Bool
  package let name: String
  package let namespace: String
  package let uid: String
  package let address: String
}

/// The contents of a node's container runtime, as crictl lists them. They are derived from the
/// kubelet's state, because the runtime has no state of its own here.
package struct RuntimeListing: Hashable, Sendable {
  package var sandboxes: [ListedSandbox] = []
  package var containers: [ListedContainer] = []
  /// Names of images with their sizes.
  package var images: [ListedImage] = []
  /// True when the runtime does not respond on its socket.
  package var isDown = false
  package private(set) var isNetworkDown: Bool = false

  package init() {}
}

package struct ListedImage: Hashable, Sendable {
  package let name: String
  package let id: String
  package let size: Int64
}

extension RuntimeListing {
  package init(_ kubelet: Kubelet?, _ registry: ImageRegistry) {
    self.init()
    guard let kubelet else { return }
    isDown = kubelet.reports.isRuntimeDown
    isNetworkDown = kubelet.reports.isNetworkDown
    for worker in kubelet.workers.values where worker.hasSandbox {
      let since = worker.startTime.map { Instant(unixSeconds: $0.unixSeconds) } ?? .zero
      let sandbox = ListedSandbox(
        id: worker.sandboxID, createdAt: since, isReady: !worker.pod.body.isTerminal,
        name: worker.pod.name, namespace: worker.pod.namespace, uid: worker.uid,
        address: worker.address)
      sandboxes.append(sandbox)
      for container in worker.allContainers
      where !container.containerID.isEmpty {
        containers.append(
          ListedContainer(
            id: container.containerID.replacing("containerd://", with: ""), image: container.image,
            createdAt: container.startedAt ?? since,
            state: container.isAlive ? "Running" : "Exited", name: container.name,
            attempt: container.restarts, exitCode: container.termination?.exitCode ?? 0,
            sandbox: sandbox,
            place: .container(node: kubelet.node, pod: worker.uid, name: container.name)))
      }
    }
    // Newest first, as crictl lists them.
    sandboxes.sort {
      $0.createdAt == $1.createdAt ? $0.id.precedes($1.id) : $0.createdAt > $1.createdAt
    }
    containers.sort {
      $0.createdAt == $1.createdAt ? $0.id.precedes($1.id) : $0.createdAt > $1.createdAt
    }
    images = kubelet.images.map { $0 }.sortedByBytes().map { name in
      ListedImage(
        name: name, id: Kubelet.digest(name),
        size: (registry.loaded(name) ?? registry.find(name))?.size ?? 0)
    }
  }
}
