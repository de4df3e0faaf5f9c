/// The share of a machine that a program uses while nobody asks anything of it, as it is seen on small clusters.
struct StandingUse {
  /// Thousandths of a processor.
  let cpu: Int64
  /// Megabytes of memory.
  let memory: Int64

  private static let programs: [(name: String, use: StandingUse)] = [
    ("etcd", StandingUse(cpu: 16, memory: 42)),
    ("kube-apiserver", StandingUse(cpu: 32, memory: 236)),
    ("kube-controller-manager", StandingUse(cpu: 11, memory: 48)),
    ("kube-scheduler", StandingUse(cpu: 4, memory: 21)),
    ("kube-proxy", StandingUse(cpu: 1, memory: 17)),
    ("flanneld", StandingUse(cpu: 6, memory: 13)),
    ("coredns", StandingUse(cpu: 2, memory: 14)),
    ("metrics-server", StandingUse(cpu: 3, memory: 18)),
    ("local-path-provisioner", StandingUse(cpu: 1, memory: 8)),
    ("storage-provisioner", StandingUse(cpu: 1, memory: 9)),
  ]

  /// The kubelet, the container runtime and the system of a node.
  static let node = StandingUse(cpu: 28, memory: 412)

  static func of(_ program: String) -> StandingUse? {
    let name = FilePath.split(program).name
    return programs.first { $0.name == name }?.use
  }
}
