import Files
import Messages
import Resources
import Simulation
import Tree

// Looks up a container's properties, from its kubelet for a pod or from the runtime for Docker.
// A place is where a program runs: the workstation, another machine or a container. A standalone
// container is Docker's, and its place has an empty `pod`. A placeholder stands in for an image
// that is not simulated.
extension World: VolumeEnvironment {
  package func container(at place: ProcessContext.Place) -> ContainerView? {
    ContainerView(at: place, kubelets, registry)
  }

  /// The output of `hostname` at a place.
  func hostName(of place: ProcessContext.Place) -> String {
    switch place {
    case .workstation: "workstation"
    case .host(let name): name.split(separator: "/").last.map(String.init) ?? name
    case .container: runtimeContainer(at: place)?.hostName ?? ""
    }
  }

  /// The IP address of a place; nil for the workstation.
  func address(of place: ProcessContext.Place) -> String? {
    switch place {
    case .workstation: nil
    case .host(let name): kubelets[name]?.address
    case .container: runtimeContainer(at: place)?.address
    }
  }

  /// The session that a shell starts with on a machine or in a container.
  func session(at place: ProcessContext.Place) -> ShellSession {
    sessions[place] ?? freshSession(at: place)
  }

  func freshSession(at place: ProcessContext.Place) -> ShellSession {
    switch place {
    case .workstation:
      return .workstationLogin
    case .host(let name): return .rootLogin(on: name)
    case .container:
      if let spec = runtime.standaloneContainer(at: place)?.spec {
        return ShellSession(environment: spec.variables, folder: folder(at: place))
      }
      guard let view = container(at: place) else {
        return ShellSession(environment: [:], folder: "/")
      }
      return ShellSession(environment: environment(of: view), folder: folder(at: place))
    }
  }

  /// The folder that a container's programs start in.
  package func folder(at place: ProcessContext.Place) -> String {
    if let spec = runtime.standaloneContainer(at: place)?.spec {
      return FilePath.absolute(spec.workingDirectory, in: "/")
    }
    return container(at: place)?.workingDirectory ?? "/"
  }

  /// A container's environment: the image's variables, then the Services', overridden by the pod's.
  package func environment(of view: ContainerView) -> StringMap {
    ContainerEnvironment.all(of: view, api.store)
  }

  /// A container's line with `$(NAME)` replaced, as the kubelet hands it to the runtime (`ExpandContainerCommandAndArgs`).
  func expandedLine(of process: Process) -> String {
    if runtime.standaloneContainer(at: process.context.place) != nil { return process.line }
    let isProbe: Bool = process.role != .container
    return ContainerEnvironment.expandedLine(process.line, isProbe: isProbe, api.store) {
      container(at: process.context.place)
    }
  }

  /// The runtime's view of a container.
  package func runtimeContainer(at place: ProcessContext.Place) -> RuntimeContainer? {
    if let container = runtime.standaloneContainer(at: place) { return RuntimeContainer(container) }
    return container(at: place).flatMap { RuntimeContainer($0) } ?? namespaceContainer(at: place)
  }

  /// The variables that a container's programs get.
  package func variables(at place: ProcessContext.Place) -> StringMap {
    if let spec = runtime.standaloneContainer(at: place)?.spec { return spec.variables }
    return container(at: place).map(environment) ?? StringMap()
  }

  /// The containers that share a container's network namespace, including itself.
  package func networkPeers(of place: ProcessContext.Place) -> [ProcessContext.Place] {
    container(at: place)?.podContainers ?? [place]
  }

  /// The name of the container whose processes an ephemeral container can see
  /// (`targetContainerName`).
  func debugTarget(of place: ProcessContext.Place) -> String? {
    container(at: place)?.debugTarget
  }

  // MARK: Mounts

  package func containerView(
    _ container: ContainerView, _ place: ProcessContext.Place, withVolumes: Bool = true
  ) -> FileView {
    // The generated files share one copy of the world, because every request to a server calls
    // this.
    let world = Shared(wrappedValue: self)
    let disk = DiskName.layer(place)
    let isIngress = container.image?.repository == "registry.k8s.io/ingress-nginx/controller"
    var view = PodVolumes(snapshot: world).fileView(
      of: container, disk: disk,
      generated: isIngress ? IngressFiles(source: ingressStore.narrowed(to: place)) : nil,
      kernelMounts: kernelMounts(over: disk, at: place, in: world), withVolumes: withVolumes)
    if withVolumes, let name = debugTarget(of: place), case .container(let node, let pod, _) = place
    {
      let other = ProcessContext.Place.container(node: node, pod: pod, name: name)
      if let target = self.container(at: other) {
        view.addProcessRoot(containerView(target, other))
      }
    }
    return view
  }

  /// The mounts that a node has for its pods: the root of each container, and a tmpfs for each Secret and token.
  func podMounts(on node: String, in world: Shared<World>) -> [Mount] {
    PodVolumes(snapshot: world).nodeMounts(on: node, kubelets, registry)
  }

  // MARK: Accounts

  /// Collects what the runtime knows about a container, with the log of its current or previous
  /// run, so that `why` can explain a failure.
  /// - Parameters:
  ///   - inspect: the command that describes the container.
  ///   - logs: the command that shows its log.
  package func account(
    at place: Place, title: Text, inspect: String, logs: String, isPrevious: Bool = false
  ) -> ContainerAccount {
    var account = ContainerAccount(
      place, title: title, inspect: inspect, logs: logs, lookup: programLookup(at: place))
    guard case .container(_, let pod, let name) = place else { return account }
    let spec: ContainerSpec? =
      runtime.standaloneContainer(at: place)?.spec ?? DockerDaemon.createdContainer(at: place, self)
    let container: RuntimeContainer? = runtimeContainer(at: place)
    account.words = spec?.words ?? container?.words ?? []
    account.user = spec?.user ?? container?.user ?? .root
    account.variables = spec?.variables ?? variables(at: place)
    account.hasInput = spec.map { $0.isInteractive || $0.hasTerminal } ?? false
    let output = isPrevious ? log(at: place)?.previous : log(at: place)?.current
    account.log = output.map { ContainerLog.lines($0).suffix(20).map(\.text) } ?? []
    account.notes = runtime.notes[place] ?? ContainerNotes()
    account.servers = servers(at: place)
    for case .container(let node, _, let peer) in networkPeers(of: place) where peer != name {
      let others: [RunningServer] = servers(at: .container(node: node, pod: pod, name: peer))
      account.peers += others.flatMap(\.ports).map { (peer, $0) }
    }
    account.currentCommand =
      runtime.mainProcesses[place].flatMap { processes[$0].running.last?.words } ?? []
    account.limitations = limitations.affecting(pod.isEmpty ? name : pod)
    account.changedFile = changedFile(at: place)
    addSurroundings(to: &account)
    addRequest(to: &account, lastOutput: output?.last)
    return account
  }

  /// True if the runtime has recorded nothing about a container that `account` would mention.
  package func isPlain(_ place: Place) -> Bool {
    guard case .container(_, let pod, _) = place else { return true }
    return runtime.notes[place] == nil && limitations.affecting(pod).isEmpty
      && runtime.servers[place]?.allSatisfy(\.loopbackPorts.isEmpty) != false
      && changedFile(at: place) == nil
  }

  /// The note that explains why a pod's image pull fails: a mistake with one of the learner's
  /// images, or a limit of the simulation.
  package func note(onImage reference: String, isPulled: Bool) -> Limitation? {
    minikubeAdvice(for: reference, isPulled: isPulled) ?? limitation(pulling: reference)
  }

  // MARK: Placeholders

  /// Makes images pullable as placeholders. Pods in a pull back-off for them retry immediately.
  package mutating func addPlaceholders(_ references: [String], as standIn: ImageStandIn) {
    for reference in references { registry.add(standIn, for: reference) }
    for (node, uid) in kubelets.resetPullBackOff(for: references) {
      schedule(.wake(.kubelet(node), .sync(pod: uid)), cause: nil)
    }
  }

  /// Why an image cannot become a placeholder; nil if it can.
  package func placeholderProblem(_ reference: String) -> Text? {
    registry.placeholderProblem(reference)
  }

  /// What a placeholder image does for the process that starts it, or for the container's own start
  /// if `process` is nil.
  package func placeholderTask(at place: ProcessContext.Place, process: Int?)
    -> PlaceholderServer.Task
  {
    PlaceholderServer.Task(
      role: process.map { processes[$0].role }, at: place, runtimeContainer(at: place),
      container(at: place), docker)
  }
}
