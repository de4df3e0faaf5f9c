import Files
import Simulation

/// The runtime's view of a container, whether a kubelet or dockerd created it.
package struct RuntimeContainer: Sendable {
  package let machine: String
  /// The image, which determines the available programs.
  package let image: Image?
  package let imageName: String
  package let hostName: String
  package let address: String
  package let user: FileUser
  /// The command line that the container was started with.
  package let words: [String]
  package let startedAt: Instant?
  package let isRunning: Bool
  /// True when the container's main program is a server.
  let isServer: Bool
  /// True when nothing in the container's configuration sets it apart from others of its image.
  let isCommon: Bool
  /// True when the image's entrypoint script has run first.
  let hasScript: Bool
}

extension RuntimeContainer {
  package init(_ container: StandaloneContainer) {
    let spec = container.spec
    self.init(
      machine: spec.machine, image: spec.image, imageName: spec.imageName,
      hostName: spec.hostName, address: spec.address, user: spec.user, words: spec.words,
      startedAt: container.startedAt, isRunning: container.isRunning,
      isServer: container.isServer, isCommon: false, hasScript: !spec.script.isEmpty)
  }

  package init?(_ view: ContainerView) {
    guard let worker = view.worker[container: view.spec.name]
    else { return nil }
    self.init(
      machine: view.node, image: view.image, imageName: view.spec.image, hostName: view.hostName,
      address: view.worker.address,
      user: ContainerIdentity(view.spec, view.pod.spec, view.image).fileUser,
      words: ContainerCommand(view.spec, view.image).words, startedAt: worker.startedAt,
      isRunning: worker.hasProcesses, isServer: worker.isServer, isCommon: view.isCommon,
      hasScript: view.spec.command.first?.hasSuffix("entrypoint.sh") ?? true)
  }
}
