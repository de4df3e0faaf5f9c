import Files
import Resources
import Tree

// The mounts of a container: its layer over the image, the kernel's file systems, the pod's volumes.
extension World {
  func containerView(_ container: ContainerView, _ place: ProcessContext.Place) -> FileView {
    let disk = Self.layerDisk(place)
    // A copy for all files that are made when somebody reads them: each request to a server comes by here.
    let world = Shared(wrappedValue: self)
    let identity = ContainerIdentity(container.spec, container.pod.spec)
    var root = Self.overlay("/", of: container, disk: disk)
    root.isReadOnly = identity.hasReadOnlyRoot
    if container.image?.repository == "registry.k8s.io/ingress-nginx/controller" {
      root.layers.insert(IngressFiles(world: self), at: 0)
    }
    var view = FileView([root])
    for mount in kernelMounts(over: disk, at: place, in: world) { view.add(mount) }
    for mount in podFiles(container, world, isReadOnly: identity.hasReadOnlyRoot) {
      view.add(mount)
    }
    // A folder comes before what is mounted in it.
    let mounts = container.spec.volumeMounts.sorted {
      $0.mountPath.utf8.count < $1.mountPath.utf8.count
    }
    for mount in mounts {
      guard let volume = container.pod.spec.volumes.first(where: { $0.name == mount.name }) else {
        continue
      }
      view.add(self.mount(mount, of: volume, container, world))
    }
    addTarget(of: place, to: &view)
    return view
  }

  /// A container's own layer over those of its image.
  private static func overlay(_ point: String, of container: ContainerView, disk: String) -> Mount {
    var root = Mount(point, source: "overlay", type: "overlay")
    root.disk = disk
    root.layers = [
      container.image?.layer ?? FileTree(), BaseFiles.layer(of: container.image?.base ?? .debian),
    ]
    return root
  }

  /// The mounts that a node has for its pods: the root of each container, and a tmpfs for each Secret and token.
  func podMounts(on node: String, in world: Shared<World>) -> [Mount] {
    var mounts: [Mount] = []
    for worker in kubelets[node]?.workers.values ?? [] {
      for (index, running) in worker.containers.filter(\.isRunning).enumerated() {
        let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: running.name)
        guard let container = container(at: place) else { continue }
        for volume in worker.pod.spec.volumes
        where index == 0 && VolumeContents.comesFromObjects(volume) && volume.configMap.isNull {
          let plugin =
            !volume.secret.isNull
            ? "secret" : volume.rest["downwardAPI"] == nil ? "projected" : "downward-api"
          let point = Self.podFolder(worker.uid) + "/volumes/kubernetes.io~\(plugin)/" + volume.name
          mounts.append(source(of: volume, container, world, at: point))
        }
        let id = FilePath.split(running.containerID).name
        let point = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/\(id)/rootfs"
        mounts.append(Self.overlay(point, of: container, disk: Self.layerDisk(place)))
      }
    }
    return mounts
  }

  /// Shows a debugging container the files of the process that it looks at: `/proc/1/root`.
  private func addTarget(of place: ProcessContext.Place, to view: inout FileView) {
    guard let name = debugTarget(of: place), case .container(let node, let pod, _) = place else {
      return
    }
    let other = ProcessContext.Place.container(node: node, pod: pod, name: name)
    guard let target = container(at: other) else { return }
    for var mount in containerView(target, other).mounts {
      mount.point = "/proc/1/root" + (mount.point == "/" ? "" : mount.point)
      view.add(mount)
    }
  }

  /// The files that the kubelet and the runtime write for each pod, and the container's termination log.
  private func podFiles(
    _ container: ContainerView, _ world: Shared<World>, isReadOnly: Bool
  ) -> [Mount] {
    let folder = Self.podFolder(container.pod.uid)
    func mount(_ path: String, _ file: String, _ text: @escaping @Sendable () -> String) -> Mount {
      var mount = Mount(path, source: "/dev/sda1", type: "ext4")
      mount.disk = Self.hostDisk(container.node)
      mount.folder = folder + "/" + file
      mount.isReadOnly = isReadOnly
      mount.layers = [MadeFiles([folder + "/" + file: text])]
      return mount
    }
    var end = mount(
      container.spec.rest["terminationMessagePath"]?.string ?? "/dev/termination-log",
      Self.lastWordsFile(container.spec.name), { "" })
    end.isReadOnly = false
    end.layers = [FileTree([(end.folder, FileNode(.text(""), mode: 0o666))])]
    return [
      mount("/etc/hosts", "etc-hosts", { world.wrappedValue.hosts(container) }),
      mount("/etc/hostname", "hostname", { container.hostName + "\n" }),
      mount(
        "/etc/resolv.conf", "resolv.conf",
        {
          ResolverFile.text(
            container.pod, machine: world.wrappedValue.machineResolver,
            cluster: world.wrappedValue.api.services.nameServer)
        }), end,
    ]
  }

  static func lastWordsFile(_ container: String) -> String { "containers/\(container)/end" }

  // MARK: Volumes

  private func mount(
    _ mount: VolumeMount, of volume: Volume, _ container: ContainerView, _ world: Shared<World>
  ) -> Mount {
    let point = FilePath.absolute(mount.mountPath, in: "/")
    var result = source(of: volume, container, world, at: point)
    result.isReadOnly =
      result.isReadOnly || mount.readOnly || volume.persistentVolumeClaim?.readOnly == true
    var below = mount.subPath
    if let text = mount.rest["subPathExpr"]?.string {
      let variables = session(
        at: .container(
          node: container.node, pod: container.pod.uid, name: container.spec.name)
      ).environment
      below = ContainerEnvironment.expanded(text) { variables[$0] }
    }
    guard !below.isEmpty else { return result }
    // A file of a ConfigMap is a link, of which the target is mounted.
    var whole = result
    whole.point = "/"
    let path = FilePath.absolute(below, in: "/")
    let found = try? FileView([whole]).find(path, files)
    result.folder += found?.path ?? path
    result.root = .folder
    return result
  }

  private func source(
    of volume: Volume, _ container: ContainerView, _ world: Shared<World>, at point: String
  ) -> Mount {
    let pod = container.pod
    if let path = volume.hostPath["path"]?.string {
      return hostMount(point, of: container.node, folder: Self.folder(path))
    }
    let group = pod.spec.securityContext["fsGroup"]?.int
    if let claim = volume.persistentVolumeClaim {
      return claimMount(point, ObjectKey(pod.namespace, claim.claimName), container.node, group)
    }
    if VolumeContents.comesFromObjects(volume) {
      let isMemory = volume.configMap.isNull
      var mount = Mount(
        point, source: isMemory ? "tmpfs" : "/dev/sda1", type: isMemory ? "tmpfs" : "ext4")
      mount.isReadOnly = true
      // Nearly every container has a token, which takes long to sign, and hardly any program reads it.
      let isLate = VolumeContents.holdsToken(volume)
      mount.layers = [
        isLate
          ? LateFiles { world.wrappedValue.tree(of: volume, container) }
          : tree(of: volume, container)
      ]
      mount.root = FileNode(
        .folder, group: group ?? 0, mode: (isMemory ? 0o1777 : 0o777) | (group == nil ? 0 : 0o2000))
      return mount
    }
    let isMemory = volume.emptyDir["medium"]?.string == "Memory"
    var mount = Mount(
      point, source: isMemory ? "tmpfs" : "/dev/sda1", type: isMemory ? "tmpfs" : "ext4")
    mount.disk = Self.hostDisk(container.node)
    mount.folder = Self.emptyFolder(volume, of: pod.uid)
    if isMemory { mount.size = volume.sizeLimit?.value }
    mount.root = FileNode(.folder, group: group ?? 0, mode: group == nil ? 0o777 : 0o2777)
    return mount
  }

  private static func folder(_ path: String) -> String {
    let path = FilePath.absolute(path, in: "/")
    return path == "/" ? "" : path
  }

  /// The volume that a claim is bound to: a folder of the node, or a disk of its own.
  private func claimMount(
    _ point: String, _ key: ObjectKey, _ node: String, _ group: Int64?
  ) -> Mount {
    let claim = api.store.get(PersistentVolumeClaim.self, key)
    let name = claim?.spec.volumeName ?? ""
    let volume = api.store.get(PersistentVolume.self, ObjectKey("", name))
    if let spec = volume?.spec,
      let path = spec.hostPath["path"]?.string ?? spec.rest["local"]?["path"]?.string
    {
      return hostMount(point, of: node, folder: Self.folder(path))
    }
    var mount = Mount(point, source: "/dev/sdb", type: "ext4")
    mount.disk = "claim/" + (name.isEmpty ? key.namespace + "/" + key.name : name)
    mount.root = FileNode(.folder, group: group ?? 0, mode: group == nil ? 0o755 : 0o2775)
    return mount
  }

  private func tree(of volume: Volume, _ container: ContainerView) -> FileTree {
    ObjectFiles.tree(
      files(of: volume, container), volume,
      group: container.pod.spec.securityContext["fsGroup"]?.int ?? 0,
      since: container.worker.startTime)
  }

  /// The files of a volume that is made from objects, as those are now; the kubelet's own delay in noticing is left out.
  private func files(of volume: Volume, _ view: ContainerView) -> StringMap {
    VolumeContents.files(of: volume, view) { source, name in
      let key = ObjectKey(view.pod.namespace, name)
      return api.store.get(source.kind, key).map(PodConfiguration.texts)
        ?? view.worker.configuration.data(source, name)
    }
  }

  /// `/etc/hosts` as the kubelet manages it (`managedHostsFileContent`, `nodeHostsFileContent`).
  private func hosts(_ view: ContainerView) -> String {
    var text: String
    if view.pod.spec.hostNetwork {
      text = "# Kubernetes-managed hosts file (host network).\n" + machineHosts
    } else {
      let domain = view.hostDomain
      let names = domain.isEmpty ? view.hostName : "\(view.hostName).\(domain)\t\(view.hostName)"
      text = """
        # Kubernetes-managed hosts file.
        127.0.0.1\tlocalhost
        ::1\tlocalhost ip6-localhost ip6-loopback
        fe00::0\tip6-localnet
        fe00::0\tip6-mcastprefix
        fe00::1\tip6-allnodes
        fe00::2\tip6-allrouters
        \(view.worker.address)\t\(names)

        """
    }
    let aliases = view.pod.spec.rest["hostAliases"]?.array ?? []
    if aliases.isEmpty { return text }
    text += "\n# Entries added by HostAliases.\n"
    for alias in aliases {
      let names = alias["hostnames"]?.array?.compactMap(\.string) ?? []
      text += (alias["ip"]?.string ?? "") + "\t" + names.joined(separator: "\t") + "\n"
    }
    return text
  }
}
