import Files
import Resources
import Simulation
import Tree

/// A pod's container, with everything that its kubelet knows about it.
package struct ContainerView: Sendable {
  package let node: String
  let nodeAddress: String
  /// The node as its kubelet last saw it.
  let nodeObject: Object<Node>?
  package var worker: PodWorker
  package let spec: Container
  package let image: Image?

  package var pod: Object<Pod> { worker.pod }
  package func limit(_ resource: String) -> Quantity? { pod.limit(resource, of: spec) }
  /// A pod on the host network uses the node's name.
  var hostName: String { pod.spec.hostNetwork ? node : pod.kernelHostName }

  /// True if nothing in the spec makes the container's server differ from others of the same image,
  /// so that it can use `ContainerRuntime.sharedServers`.
  var isCommon: Bool { image?.isPushed != true && Self.isCommon(spec, pod) }

  static func isCommon(_ spec: Container, _ pod: Object<Pod>) -> Bool {
    spec.command.isEmpty && spec.args.isEmpty && spec.env.isEmpty && spec.rest["envFrom"] == nil
      && spec.rest["securityContext"] == nil
      && spec.volumeMounts.allSatisfy { $0.mountPath.hasPrefix("/var/run/secrets/kubernetes.io") }
      && pod.spec.containers.count == 1 && pod.spec.initContainers.isEmpty
      && !pod.spec.hostNetwork && pod.spec.securityContext["runAsUser"] == nil
  }
}

extension ContainerView {
  package init?(at place: ProcessContext.Place, _ kubelets: Kubelets, _ registry: ImageRegistry) {
    guard case .container(let node, let uid, let name) = place, let kubelet = kubelets[node],
      let worker = kubelet.worker(uid)
    else { return nil }
    guard let spec = worker.pod.spec.container(name) else { return nil }
    let build: Image? = worker.spot(of: name).flatMap { worker[$0].build?.wrappedValue }
    self.init(
      node: node, nodeAddress: kubelet.address, nodeObject: kubelet.reports.node, worker: worker,
      spec: spec,
      image: build ?? registry.find(spec.image))
  }

  package var workingDirectory: String {
    FilePath.absolute(
      spec.workingDir.isEmpty ? image?.workingDirectory ?? "/" : spec.workingDir, in: "/")
  }

  /// All containers of the pod, including this one.
  package var podContainers: [ProcessContext.Place] {
    worker.allContainers.map { .container(node: node, pod: worker.uid, name: $0.name) }
  }

  /// The container whose process namespace an ephemeral container joins.
  package var debugTarget: String? {
    worker.spot(of: spec.name)?.isEphemeral == true ? pod.spec.target(ofEphemeral: spec.name) : nil
  }

  /// The path of a container's termination log within its pod's directory.
  static func terminationLog(_ container: String) -> String { "containers/\(container)/end" }

  /// Returns the termination message for a container's status: the contents of its termination log
  /// or, if `terminationMessagePolicy` allows it, the end of its log. The size limits are the
  /// kubelet's.
  package func terminationMessage(status: Int32, _ files: Disks, log: ContainerLog?) -> String {
    let path = NodePaths.podFolder(pod.uid) + "/" + Self.terminationLog(spec.name)
    if case .node(let file)? = files[DiskName.host(node), path], let text = file.text,
      !text.isEmpty
    {
      return String(text.unicodeScalars.prefix(4096))
    }
    guard status != 0,
      spec.terminationMessagePolicy == "FallbackToLogsOnError",
      let log
    else { return "" }
    let lines = ContainerLog.lines(log.current).suffix(80).map { $0.text + "\n" }
    return String(lines.joined().unicodeScalars.suffix(2048))
  }
}

extension ContainerView {
  /// Why the container's command cannot be executed; nil if it can, or if it is not a script.
  package func execProblem(
    _ registry: ImageRegistry, lookup: () -> ProgramLookup
  ) -> (program: String, path: String, problem: ExecProblem)? {
    // A script comes from a volume or from an image that was pushed.
    guard registry.hasCustomImages || spec.command.first?.contains("/") == true else { return nil }
    let line = ContainerCommand(spec, image)
    guard !line.followsScript, let program = line.words.first, !program.hasPrefix("/bin/")
    else { return nil }
    return lookup().problem(program).map { (program, $0.path, $0.problem) }
  }
}

extension Object<Pod> {
  /// A container's limit for a resource, or else the pod's.
  func limit(_ resource: String, of container: Container) -> Quantity? {
    container.resources.limits[resource] ?? podResources?.limits[resource]
  }
}
