import Files
import Resources
import Tree

// The mounts of a container: its layer over the image, the kernel's file systems, the pod's volumes.
extension World: VolumeEnvironment {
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
    let volumes = PodVolumes(snapshot: world)
    for mount in volumes.podFiles(container, isReadOnly: identity.hasReadOnlyRoot) {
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
      view.add(volumes.mount(mount, of: volume, container))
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
          mounts.append(PodVolumes(snapshot: world).source(of: volume, container, at: point))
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

  static func lastWordsFile(_ container: String) -> String { "containers/\(container)/end" }

  /// Makes the folders of the node that a pod's volumes name, where they are missing.
  mutating func makeHostFolders(for place: ProcessContext.Place) {
    // The folders of a node's own programs, which run in its network, come with the node.
    guard case .container(let node, let uid, _) = place, let pod = kubelets[node]?.worker(uid)?.pod,
      !pod.spec.hostNetwork
    else { return }
    for volume in pod.spec.volumes {
      var source = volume.hostPath
      if let name = volume.persistentVolumeClaim?.claimName,
        let claim = api.store.get(PersistentVolumeClaim.self, ObjectKey(pod.namespace, name)),
        let bound = api.store.get(PersistentVolume.self, ObjectKey("", claim.spec.volumeName))
      {
        source = bound.spec.hostPath
      }
      guard let path = source["path"]?.string,
        ["", "DirectoryOrCreate"].contains(source["type"]?.string ?? "")
      else { continue }
      var host = ProgramFiles(fileView(at: .host(node)), files, user: .root, time: now.unixSeconds)
      host.makeFolders(path)
      for change in host.changes { files.make(change) }
    }
  }
}
