import Cluster
import Files
import Resources

// Answers `why CONTAINER VARIABLE` and `why CONTAINER /PATH` with an `Origin`, a value and the
// chain of sources that it came from. `account(at:)` gathers the facts about any container.
// `world.container(at:)` (the `view`) exists only for a pod's container, so nil means Docker.
extension Investigation {
  /// Returns the origin of a container's environment variable, or nil if it is not set.
  func origin(ofVariable name: String, in container: Place) -> Origin? {
    guard let account = account(at: container), account.variables[name] != nil else { return nil }
    let value: String = account.assignment(name)
    let step: DockerLayer? = account.surroundings.layers.last {
      let words: [Substring] = $0.createdBy.split(separator: " ")
      return words.first == "ENV" && words.contains { $0.hasPrefix(name + "=") }
    }
    let image = Origin(
      value, from: .layer(image: account.surroundings.image, instruction: step?.instruction))
    guard let view = world.container(at: container) else {
      let isConfigured: Bool =
        world.dockerContainer(at: container)?.configuration.variables[name] != nil
      return dockerOrigin(of: .variable(name), in: container)
        ?? (isConfigured ? image : Origin(value, from: .default(of: "Docker")))
    }
    // Not in the pod spec: a Service link, the image's ENV or the runtime set it.
    guard let definition = view.definitions(of: name).last else {
      if let service = view.linkedService(of: name, world.api.store) {
        return Origin(value, from: .component("kubelet", for: "Service " + service))
      }
      return view.image?.environment[name] != nil
        ? image : Origin(value, from: .default(of: "containerd"))
    }
    if let field = definition.downward {
      return Origin(value, from: .object("\(view.pod.title) (\(field))"))
    }
    guard let (kind, object, key) = definition.source else {
      var written: Origin? = origin(
        ofField: "\(view.fieldPath).\(definition.field).value", in: view.pod)
      written?.value = value
      return written ?? Origin(value, from: .object("\(view.pod.title) (\(definition.field))"))
    }
    // The ConfigMap or Secret may have changed since the container read it.
    let isStale: Bool = view.staleValue(world.api.store, among: [name]) { account } != nil
    let record: (any Record)? = world.api.store.get(kind, ObjectKey(view.pod.namespace, object))
    return Origin(
      kind == Catalog.secrets || isStale ? name : value, from: .object(definition.title)
    )
    .from(record.flatMap { origin(ofField: "data." + key, in: $0) })
  }

  /// Returns the mount or image layer that provides a path in a container. Returns nil if the path
  /// neither exists nor is in a volume.
  func origin(ofPath typedPath: String, in container: Place) -> Origin? {
    guard let account = account(at: container) else { return nil }
    let search: ProgramSearch = account.lookup.search
    let path: String = FilePath.absolute(typedPath, in: search.workingDirectory)
    let real: String? = (try? search.view.find(path, search.disks))?.path
    let view: ContainerView? = world.container(at: container)
    // In order: a volume, a mount that the runtime adds, the writable layer, and an image layer.
    if let volume = account.surroundings.volumes.holding(path)
      ?? real.flatMap(account.surroundings.volumes.holding)
    {
      var mount = Origin(real == nil ? volume.point : path, from: .mount(volume.title, host: nil))
      if case .host(let folder) = volume.kind {
        let title: String =
          volume.title.hasSuffix(folder) ? volume.title : "\(volume.title) (hostPath \(folder))"
        mount = Origin(mount.value, from: .mount(title, host: container.machineName))
      }
      guard let view else {
        return mount.from(dockerOrigin(of: .mount(volume.point), in: container))
      }
      guard
        let index = view.spec.volumeMounts.firstIndex(where: {
          FilePath.absolute($0.mountPath, in: "/") == volume.point
        })
      else { return mount }
      if let object = volume.object, account.node(at: path)?.isFile == true {
        let key: String =
          path == volume.point ? view.spec.volumeMounts[index].subPath : FilePath.split(path).name
        return mount.from(origin(ofField: "data." + key, in: object))
      }
      return mount.from(
        origin(ofField: "\(view.fieldPath).volumeMounts[\(index)].mountPath", in: view.pod))
    }
    guard let real else { return nil }
    if let mount = search.view.mount(of: real), mount.point != "/" {
      let isKernel: Bool =
        ["proc", "sysfs", "cgroup2"].contains(mount.type) || mount.point == "/dev"
      if isKernel { return Origin(path, from: .mount(mount.type, host: nil)) }
      return Origin(path, from: .component(view == nil ? "dockerd" : "kubelet", for: nil))
    }
    if search.disks[DiskName.layer(container), real] != nil {
      return Origin(path, from: .writableLayer)
    }
    let step: DockerLayer? = account.layer(of: real).flatMap { $0.origin.isEmpty ? nil : $0 }
    let layer = Origin(
      path, from: .layer(image: account.surroundings.image, instruction: step?.instruction))
    let line: Origin.Source? =
      view == nil ? dockerOrigin(of: .file(real), in: container)?.file : nil
    return layer.from(line.map { Origin(path, from: $0) })
  }
}
