import Hashing

extension PodWorker {
  /// The ID of the pod's sandbox, derived from the pod's UID.
  package var sandboxID: String { SHA256.hex(of: "sandbox " + uid) }

  /// True while the kubelet retries the sandbox of a pod whose volumes are in place.
  package var isSandboxRefused: Bool {
    let isMounted: Bool = configuration.failures == 0 && !configuration.awaitsDisk
    return address.isEmpty && configuration.notBefore != nil && isMounted
  }

  package func cgroup(of id: String) -> String {
    let quality = pod.qualityOfService.lowercased()
    let parent =
      quality == "guaranteed" ? "kubepods" : "kubepods-\(quality).slice/kubepods-\(quality)"
    let slice = uid.replacing("-", with: "_")
    return "/kubepods.slice/\(parent)-pod\(slice).slice/cri-containerd-\(id).scope"
  }
}
