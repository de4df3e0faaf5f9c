import Files
import Resources
import Simulation

/// The specification of a container that dockerd, rather than a kubelet, runs.
package struct ContainerSpec: Sendable {
  /// The container ID, which is unique across all machines.
  package let id: String
  /// The name of the host. The learner's machine is `workstation`.
  package let machine: String
  /// The catalog image that provides the programs. For a built image, this is its base image.
  package var image: Image?
  /// The image name that programs see.
  package var imageName = ""
  /// The image's files, the uppermost layer first.
  package var layers: [FileTree] = []
  /// The container's command line, entrypoint first.
  package var words: [String] = []
  /// The image's entrypoint script, whose setup precedes `words`. Empty if there is none.
  package var script = ""
  package var variables = StringMap()
  /// The working directory.
  package var workingDirectory = "/"
  package var user = FileUser.root
  package var hostName = ""
  package var address = ""
  /// The name of the container's namespace in the packet-level network. Empty for host networking.
  package var network = ""
  /// Volumes, in the order in which they are mounted.
  package var mounts: [Mount] = []
  /// Names with addresses for `/etc/hosts`.
  package var hosts: [(address: String, name: String)] = []
  /// The text of `/etc/resolv.conf`.
  package var resolver: String = "nameserver 127.0.0.11\noptions ndots:0\n"
  /// True if docker-init is PID 1, so that signals have their default action on the program.
  package var usesInit: Bool = false
  package var isReadOnly = false
  /// The memory limit in bytes, or 0 for no limit.
  package var memory: Int64 = 0
  package var isInteractive = false
  package var hasTerminal = false
  /// True for the container of a RUN instruction, which BuildKit starts without dockerd's init layer.
  package var isBuildStep: Bool = false

  package init(id: String, machine: String) {
    self.id = id
    self.machine = machine
  }

  package var place: ProcessContext.Place { .container(node: machine, pod: "", name: id) }
}

/// A container that belongs to no pod, and its status.
package struct StandaloneContainer: Sendable {
  package var spec: ContainerSpec
  package var startedAt: Instant?
  package var isRunning = false
  package var isServer = false
}
