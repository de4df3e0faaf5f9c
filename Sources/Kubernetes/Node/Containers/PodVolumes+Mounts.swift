import Files
import Resources
import Tree

// The mounts of a container: its layer over the image, the kernel's file systems, the pod's volumes.
extension PodVolumes {
  /// A container's file system. The `generated` layer covers the image's files.
  package func fileView(
    of container: ContainerView, disk: String, generated: (any FileLayer)?, kernelMounts: [Mount],
    withVolumes: Bool
  ) -> FileView {
    let identity = ContainerIdentity(container.spec, container.pod.spec, container.image)
    var root = Self.overlay("/", of: container, disk: disk)
    root.isReadOnly = identity.hasReadOnlyRoot
    if let generated { root.layers.insert(generated, at: 0) }
    var view = FileView([root])
    for mount in kernelMounts { view.add(mount) }
    for mount in podFiles(container, isReadOnly: identity.hasReadOnlyRoot) {
      view.add(mount)
    }
    guard withVolumes else { return view }
    for mount in container.spec.orderedMounts {
      guard let volume = container.pod.spec.volumes.first(where: { $0.name == mount.name }) else {
        continue
      }
      view.add(self.mount(mount, of: volume, container))
    }
    return view
  }

  /// The mounts that a node has for its pods: the root of each container, and a tmpfs for each Secret and token.
  package func nodeMounts(on node: String, _ kubelets: Kubelets, _ registry: ImageRegistry)
    -> [Mount]
  {
    var mounts: [Mount] = []
    for worker in kubelets[node]?.workers.values ?? [] {
      for (index, running) in worker.containers.filter(\.hasProcesses).enumerated() {
        let place = ProcessContext.Place.container(node: node, pod: worker.uid, name: running.name)
        guard let container = ContainerView(at: place, kubelets, registry) else { continue }
        for volume in worker.pod.spec.volumes
        where index == 0 && VolumeContents.comesFromObjects(volume) && volume.configMap.isNull {
          let point =
            NodePaths.podFolder(worker.uid) + "/volumes/kubernetes.io~\(volume.plugin)/"
            + volume.name
          mounts.append(source(of: volume, container, at: point))
        }
        let id = FilePath.split(running.containerID).name
        let point = "/run/containerd/io.containerd.runtime.v2.task/k8s.io/\(id)/rootfs"
        mounts.append(Self.overlay(point, of: container, disk: DiskName.layer(place)))
      }
    }
    return mounts
  }

  /// Returns an overlay mount of a container's writable layer and its image's layers.
  private static func overlay(_ point: String, of container: ContainerView, disk: String) -> Mount {
    var root = Mount(point, source: "overlay", type: "overlay")
    root.disk = disk
    root.layers = [container.image?.layer ?? FileTree()] + ImageFiles.layers(below: container.image)
    return root
  }
}

extension FileView {
  /// Shows a debugging container the files of its target at `/proc/1/root`.
  package mutating func addProcessRoot(_ target: FileView) {
    for var mount in target.mounts {
      mount.point = "/proc/1/root" + (mount.point == "/" ? "" : mount.point)
      add(mount)
    }
  }
}

extension Container {
  /// The mounts, with each directory before anything that is mounted inside it.
  var orderedMounts: [VolumeMount] {
    volumeMounts.sorted { $0.mountPath.utf8.count < $1.mountPath.utf8.count }
  }
}
