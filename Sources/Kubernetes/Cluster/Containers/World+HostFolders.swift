import Files
import Resources

extension World {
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
