import Controllers
import Files
import Resources
import Store
import Tree

// Describes a container's volumes for its `ContainerAccount`.
extension Object where K == Pod {
  /// The container's mounts, excluding the automatic ServiceAccount token.
  private func mounts(of container: String) -> [(mount: VolumeMount, volume: Volume)] {
    (body.spec.container(container)?.volumeMounts ?? []).compactMap { mount in
      body.spec.volumes.first { $0.name == mount.name && !$0.name.hasPrefix("kube-api-access") }.map
      { (mount, $0) }
    }
  }

  package func volumes(of container: String, _ store: Store) -> [ContainerVolume] {
    mounts(of: container).map { mount, volume in
      func host(_ path: String) -> ContainerVolume.Kind {
        .host(path: FilePath.absolute(mount.subPath, in: path))
      }
      if let path = volume.hostPath["path"]?.string {
        return ContainerVolume(mount.mountPath, "hostPath " + path, host(path))
      }
      if let key = claimKey(of: volume) {
        let bound: String = store.get(PersistentVolumeClaim.self, key)?.spec.volumeName ?? ""
        let path: String? = store.get(PersistentVolume.self, ObjectKey("", bound))?.spec.hostPath[
          "path"]?.string
        return ContainerVolume(mount.mountPath, "PVC " + key.name, path.map(host) ?? .persistent)
      }
      guard VolumeContents.comesFromObjects(volume) else {
        var result = ContainerVolume(mount.mountPath, "emptyDir " + volume.name, .temporary)
        for other in body.spec.initContainers + body.spec.containers where other.name != container {
          guard let shared = other.volumeMounts.first(where: { $0.name == volume.name }) else {
            continue
          }
          result.sharer = result.sharer ?? (other.name, shared.mountPath)
        }
        return result
      }
      let sources = VolumeContents.references(of: volume)
      guard sources.count == 1, let (source, name, _) = sources.first else {
        return ContainerVolume(mount.mountPath, "\(volume.plugin) \(volume.name)", .generated)
      }
      var result = ContainerVolume(mount.mountPath, source.title + " " + name, .generated)
      result.object = store.get(source.kind, ObjectKey(namespace, name))
      return result
    }
  }

  /// Where a container's emptyDir volumes are on its node.
  package func emptyDirectories(of container: String) -> [Mount] {
    mounts(of: container).filter { !$0.volume.emptyDir.isNull }.map { mount, volume in
      var result = Mount(FilePath.absolute(mount.mountPath, in: "/"), source: "", type: "")
      result.disk = DiskName.host(body.spec.nodeName)
      result.folder = FilePath.absolute(mount.subPath, in: NodePaths.emptyFolder(volume, of: uid))
      return result
    }
  }
}

extension ContainerView {
  package var unmountedVolumes: [(name: String, files: [String])] {
    pod.spec.volumes.filter { volume in !spec.volumeMounts.contains { $0.name == volume.name } }
      .map { ($0.name, VolumeContents.files(of: $0, self, worker.configuration.data).map(\.key)) }
  }
}
