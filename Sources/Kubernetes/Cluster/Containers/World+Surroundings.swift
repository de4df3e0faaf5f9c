import Files
import Machines
import Resources
import Simulation
import Store

// Adds context from the rest of the world to a `ContainerAccount`, the facts from which `why`
// explains a container: its volumes, related containers and last request. `World.account` calls it.
// Costly facts are closures, which run only if an explanation needs them.
extension World {
  func addSurroundings(to account: inout ContainerAccount) {
    let place: Place = account.place
    account.surroundings.files = {
      fileView(at: $0 == Place.workstationName ? .workstation : .host($0))
    }
    if let view = container(at: place) {
      account.surroundings.image = view.spec.image
      account.surroundings.name =
        view.pod.name + (view.podContainers.count > 1 ? " -c " + view.spec.name : "")
      account.surroundings.namespace = view.pod.namespace
      account.surroundings.volumes = view.pod.volumes(of: view.spec.name, api.store)
      account.surroundings.unmounted = view.unmountedVolumes
      account.surroundings.layers = layers(ofImage: view.image?.buildID)
      account.surroundings.machines = kubelets.names + [Place.workstationName]
      account.surroundings.relatives = { relatives(of: view, at: place) }
      account.surroundings.linkedService = { view.linkedService(of: $0, api.store) }
      account.changedSource = view.changedSource(api.store)
    } else if let container = dockerContainer(at: place),
      let spec = runtime.standaloneContainer(at: place)?.spec
        ?? DockerDaemon.createdContainer(at: place, self)
    {
      account.surroundings.image = container.createOptions.image
      account.surroundings.name = container.name
      account.surroundings.volumes = spec.volumes
      account.surroundings.layers = layers(ofImage: container.imageID)
      account.surroundings.relatives = { spec.isBuildStep ? [] : relatives(of: spec) }
    }
  }

  private func layers(ofImage id: String?) -> [DockerLayer] {
    id.flatMap { id in dockers.flatMap(\.images).first { $0.id == id } }?.layers ?? []
  }

  /// The containers in which a missing file might be: the others in the pod, earlier containers of
  /// the same workload, and up to eight replicas.
  private func relatives(of view: ContainerView, at place: Place) -> [RelatedContainer] {
    let name: String = view.spec.name
    // A name that a Deployment's pods share across rollouts. A StatefulSet's pods each stand alone.
    func workload(_ pod: Object<Pod>) -> String {
      guard let owner = pod.metadata.controller, owner.kind != "StatefulSet" else {
        return pod.name
      }
      return String(owner.name.dropLast(pod.metadata.labels["pod-template-hash"]?.count ?? 0))
    }
    func isRelated(_ pod: Object<Pod>) -> Bool {
      pod.namespace == view.pod.namespace && workload(pod) == workload(view.pod)
    }
    func live(_ pod: Object<Pod>, _ container: String, _ relation: RelatedContainer.Relation)
      -> RelatedContainer
    {
      let other: Place = .container(node: pod.spec.nodeName, pod: pod.runtimeUID, name: container)
      return RelatedContainer(
        relation == .samePod ? container : pod.title, relation, at: other,
        volumes: pod.volumes(of: container, api.store), mounts: fileView(at: other).mounts, files)
    }
    var found: [RelatedContainer] = view.worker.allContainers.filter { $0.name != name }.map {
      live(view.pod, $0.name, .samePod)
    }
    // `lostFiles` keeps the files of ended containers. Their pods may be only in the store's history.
    for lost in runtime.lostFiles.reversed() {
      guard case .container(node: _, pod: let uid, name: name) = lost.place else { continue }
      let past: (any Record)? =
        uid == view.pod.uid
        ? view.pod
        : api.store.history.suffix(20_000).last { $0.kind == Catalog.pods && $0.record.uid == uid }?
          .record
      guard let pod = past as? Object<Pod>, isRelated(pod) else { continue }
      // An emptyDir outlasts a restart within its pod.
      found.append(
        RelatedContainer(
          pod.title, .earlier, at: lost.place, volumes: pod.volumes(of: name, api.store),
          mounts: lost.place == place ? [] : pod.emptyDirectories(of: name), lost.disks))
    }
    let pods: [Object<Pod>] = api.store.tables[Catalog.pods].sorted(namespace: view.pod.namespace)
      .compactMap { $0 as? Object<Pod> }
    let replicas = pods.filter {
      $0.uid != view.pod.uid && $0.name != view.pod.name && isRelated($0)
    }
    return found
      + replicas.prefix(8).map { live($0, name, $0.isBeingDeleted ? .earlier : .replica) }
  }

  /// The containers of the same image on its machine, the latest first.
  private func relatives(of spec: ContainerSpec) -> [RelatedContainer] {
    func relative(_ other: ContainerSpec?, _ container: DockerContainer?, _ disks: Disks)
      -> RelatedContainer?
    {
      guard let other, other.id != spec.id, other.machine == spec.machine,
        other.imageName == spec.imageName, !other.isBuildStep
      else { return nil }
      return RelatedContainer(
        container?.name ?? String(other.id.prefix(12)),
        container?.isRunning == true ? .replica : .earlier, at: other.place, volumes: other.volumes,
        mounts: other.mounts, disks)
    }
    let existing: [DockerContainer] = docker.engine(on: spec.machine)?.containers ?? []
    return runtime.lostFiles.reversed().compactMap { relative($0.spec, nil, $0.disks) }
      + existing.suffix(16).reversed().compactMap {
        relative(runtime.standalone[$0.id]?.spec, $0, files)
      }
  }

  /// A configuration file or script that has changed since a server of the container loaded it.
  func changedFile(at place: Place) -> String? {
    guard let loaded = runtime.servers[place]?.flatMap(\.loaded), !loaded.isEmpty else {
      return nil
    }
    let view: FileView = fileView(at: place)
    return loaded.first { path, content in
      (try? view.find(path, files))?.node.hasSameContent(as: FileNode(content)) == false
    }?.path
  }

  // MARK: Requests

  /// Adds the container's last network request to its account, if that request failed.
  func addRequest(to account: inout ContainerAccount, lastOutput: OutputPiece?) {
    let place: Place = account.place
    // Ignore requests from processes that only entered the container, as `kubectl exec` does.
    let ownRequest: SentRequest? = lastRequest {
      $0.place == place && ($0.process.flatMap(process)?.context.place ?? place) == place
    }
    guard let sent = ownRequest else { return }
    let isError: Bool =
      sent.stages.failure != nil || (sent.stages.status ?? 0) >= 400 && lastOutput?.stream == .error
    guard isError || account.notes.failure == .request else { return }
    let time: Instant = journal[max(0, sent.event - 1)]?.at ?? now
    account.request = ContainerAccount.Request(
      host: sent.stages.name, isLookup: sent.stages.failure == .unknownName,
      isRepaired: isRepaired(sent, since: time))
    let end: Instant = runtimeContainer(at: place)?.isRunning == true ? now : lastOutput?.at ?? now
    // The log is taken to be about this request if the request is under three minutes old, and
    // began less than a minute after the last output. (A request that is still in progress comes
    // after the output of the previous attempt.)
    account.logsNetworkError =
      isError && end - time < .seconds(180)
      && lastOutput.map { time - $0.at < .seconds(60) } == true
  }

  /// True if a name that was unknown resolves now, or a port that refused is open.
  private func isRepaired(_ sent: SentRequest, since time: Instant) -> Bool {
    let isLookup: Bool = sent.stages.failure == .unknownName
    guard isLookup || sent.stages.failure == .connection(.connectionRefused),
      let address = EndpointResolver.addresses(of: sent.stages.name, from: sent.place, self).first,
      isLookup || listener(on: address, sent.stages.port ?? 0, from: sent.place) != nil
    else { return false }
    guard sent.process != nil, sent.pod != nil else { return true }
    // A client's packets also depend on its resolver settings and on kube-proxy, so the Service must have changed.
    let names: [String] = sent.stages.name.split(separator: ".").prefix(2).map(String.init)
    return api.store.history.reversed().prefix(20_000).prefix { $0.at > time }.contains {
      let service: String? =
        $0.kind == Catalog.services
        ? $0.key.name : $0.record.metadata.labels["kubernetes.io/service-name"]
      return service.map(names.contains) ?? false
    }
  }
}

extension ContainerSpec {
  fileprivate var volumes: [ContainerVolume] {
    mounts.map { mount in
      if mount.type == "tmpfs" { return ContainerVolume(mount.point, "tmpfs", .temporary) }
      let parts: [Substring] = mount.folder.split(separator: "/")
      guard parts.count > 4, parts.starts(with: ["var", "lib", "docker", "volumes"]) else {
        let path: String = FilePath.absolute(mount.folder, in: "/")
        return ContainerVolume(mount.point, path, .host(path: path))
      }
      // Docker names an anonymous volume with 64 hexadecimal digits.
      let isAnonymous: Bool = parts[4].count == 64
      return ContainerVolume(
        mount.point, isAnonymous ? "anonymous volume" : "volume \(parts[4])",
        isAnonymous ? .temporary : .persistent)
    }
  }
}
