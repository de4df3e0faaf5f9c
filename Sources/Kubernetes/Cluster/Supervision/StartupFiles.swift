import Files

/// The folders and files that a system service recreates when it starts.
enum StartupFiles {
  private static let folders: [String: [String]] = [
    "containerd": ["/run/containerd/io.containerd.runtime.v2.task/k8s.io", "/etc/cni/net.d"],
    "kubelet": ["/var/lib/kubelet/pods", "/var/log/pods", "/var/log/containers"],
  ]

  /// Generated files, which reappear when the record of their deletion is dropped.
  private static let generated: [String: [String]] = [
    "kubelet": ["/var/lib/kubelet/pki/kubelet.crt", "/var/lib/kubelet/pki/kubelet.key"]
  ]

  static func restore(of unit: String, on host: String, in files: inout Disks) {
    let disk: String = DiskName.host(host)
    for folder in folders[unit] ?? [] { files.restoreFolder(folder, of: disk) }
    for path in generated[unit] ?? [] {
      guard case .hidden? = files[disk, path] else { continue }
      files.restoreFolder(FilePath.split(path).folder, of: disk)
      files.forget(path, of: disk)
    }
  }
}
