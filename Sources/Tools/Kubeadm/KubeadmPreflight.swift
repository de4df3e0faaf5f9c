import Cluster
import Tree

/// The preflight checks of `init` and `join` (cmd/kubeadm/app/preflight/checks.go). The checks
/// collect errors, and `finish` reports them together.
struct KubeadmPreflight {
  private let ignored: [String]
  private var errors: [(name: String, text: String, reason: Reason)] = []

  /// - Parameter lists: the values of `--ignore-preflight-errors`.
  init(ignoring lists: [String]) {
    ignored = lists.flatMap { $0.lowercased().split(separator: ",").map(String.init) }
  }

  /// - Parameter isFirst: False on a joining node, which has already passed `checkNode`.
  static func checkControlPlane(ignoring lists: [String], isFirst: Bool, _ system: inout System)
    throws(Halt)
  {
    var checks = KubeadmPreflight(ignoring: lists)
    checks.requireStopped("kube-apiserver", ports: [6443], &system)
    checks.requireStopped("kube-scheduler", ports: [10259], &system)
    checks.requireStopped("kube-controller-manager", ports: [10257], &system)
    checks.requireAbsent(
      (KubeadmUpgrade.components + ["etcd"]).map {
        "\(ControlPlaneFiles.manifestFolder)/\($0).yaml"
      },
      &system)
    if isFirst { try checks.checkNode(&system) }
    checks.requireStopped("etcd", ports: [2379, 2380], &system)
    checks.requireEmpty("/var/lib/etcd", &system)
    try checks.finish(&system)
    system.print("[preflight] Pulling images required for setting up a Kubernetes cluster")
  }

  mutating func requireAbsent(_ paths: [String], _ system: inout System) {
    for path in paths {
      guard system.simulatedFile(path)?.isFile == true else { continue }
      errors.append(
        (
          "FileAvailable-\(path.replacing("/", with: "-"))", "\(path) already exists",
          KubeadmReasons.leftover(path, on: system.hostName)
        ))
    }
  }

  mutating func requireEmpty(_ folder: String, _ system: inout System) {
    guard system.names(in: folder)?.isEmpty == false else { return }
    errors.append(
      (
        "DirAvailable-\(folder.replacing("/", with: "-"))", "\(folder) is not empty",
        KubeadmReasons.leftover(folder, on: system.hostName)
      ))
  }

  /// Records an error for each of a control plane component's ports if the component is running.
  mutating func requireStopped(_ program: String, ports: [Int], _ system: inout System) {
    let isRunning: Bool = system.processTable().contains { entry in
      entry.command.split(separator: " ").first?.split(separator: "/").last == program[...]
    }
    if isRunning {
      errors += ports.map {
        (
          "Port-\($0)", "Port \($0) is in use",
          KubeadmReasons.port($0, heldBy: program, on: system.hostName)
        )
      }
    }
  }

  /// The checks that every node must pass: its runtime, packet forwarding and the kubelet's port.
  mutating func checkNode(_ system: inout System) throws(Halt) {
    if let problem = try system.runtimeProblem(of: system.hostName) {
      errors.append(
        (
          "CRI",
          "could not connect to the container runtime: failed to create new CRI runtime service: validate service connection: validate CRI v1 runtime API for endpoint \"unix:///var/run/containerd/containerd.sock\": \(problem)",
          KubeadmReasons.stoppedRuntime(on: system.hostName)
        ))
    }
    if try system.output(of: "sysctl -n net.ipv4.ip_forward", on: system.hostName).text == "0\n" {
      errors.append(
        (
          "FileContent--proc-sys-net-ipv4-ip_forward",
          "/proc/sys/net/ipv4/ip_forward contents are not set to 1",
          KubeadmReasons.noForwarding(on: system.hostName)
        ))
    }
    if system.units().contains(where: { $0.name == "kubelet" && $0.isRunning }) {
      errors.append(
        (
          "Port-10250", "Port 10250 is in use",
          KubeadmReasons.port(10250, heldBy: "kubelet", on: system.hostName)
        ))
    }
  }

  /// Prints the ignored errors as warnings, and fails if any others remain.
  func finish(_ system: inout System) throws(Halt) {
    var fatal: [String] = []
    var reasons: [Reason] = []
    for (name, text, reason) in errors {
      if ignored.contains("all") || ignored.contains(name.lowercased()) {
        system.printError("\t[WARNING \(name)]: \(text)")
      } else {
        reasons.append(reason)
        fatal.append("\t[ERROR \(name)]: \(text)")
      }
    }
    if fatal.isEmpty { return }
    // Explain the files of an earlier installation first, because it also causes any port
    // conflicts.
    let leftover: Reason? = reasons.first {
      if case .taken(.file, _) = $0.rule { true } else { false }
    }
    system.explain(leftover ?? reasons.first)
    throw Kubeadm.failure(
      "preflight",
      """
      [preflight] Some fatal errors occurred:
      \(fatal.joined(separator: "\n"))
      [preflight] If you know what you are doing, you can make a check non-fatal with `--ignore-preflight-errors=...`
      """)
  }
}
