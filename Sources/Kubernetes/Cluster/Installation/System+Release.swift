import ClusterAPI

extension System {
  /// The Kubernetes release that the world started with, which is also that of the workstation's
  /// programs.
  package var worldRelease: Release { world.initialRelease }

  /// The release that the API server runs now. kubeadm upgrades etcd along with it.
  package mutating func serverRelease() -> Release {
    let current: Release = world.api.release
    guard case .text(let text?) = tape.perform(at: { .text(current.text) }) else { return current }
    return Release(text) ?? current
  }
}

extension World {
  package var initialRelease: Release { installation.wrappedValue.setup.release }
}
