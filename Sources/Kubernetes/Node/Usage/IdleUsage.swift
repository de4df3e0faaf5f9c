/// The resources that a program uses while idle, as observed on small clusters.
struct IdleUsage {
  /// In millicores.
  let cpu: Int64
  /// In mebibytes.
  let memory: Int64

  private static let programs: [(name: String, use: IdleUsage)] = [
    ("etcd", IdleUsage(cpu: 16, memory: 42)),
    ("kube-apiserver", IdleUsage(cpu: 32, memory: 236)),
    ("kube-controller-manager", IdleUsage(cpu: 11, memory: 48)),
    ("kube-scheduler", IdleUsage(cpu: 4, memory: 21)),
    ("kube-proxy", IdleUsage(cpu: 1, memory: 17)),
    ("flanneld", IdleUsage(cpu: 6, memory: 13)),
    ("coredns", IdleUsage(cpu: 2, memory: 14)),
    ("metrics-server", IdleUsage(cpu: 3, memory: 18)),
    ("local-path-provisioner", IdleUsage(cpu: 1, memory: 8)),
    ("storage-provisioner", IdleUsage(cpu: 1, memory: 9)),
  ]

  /// The kubelet, the container runtime and the system of a node.
  static let node = IdleUsage(cpu: 28, memory: 412)

  static func of(_ program: String) -> IdleUsage? {
    let name = FilePath.split(program).name
    return programs.first { $0.name == name }?.use
  }
}
