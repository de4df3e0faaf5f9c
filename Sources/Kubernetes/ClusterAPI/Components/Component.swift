/// Identifies something that runs in the world. Messages, timers, starts and stops are addressed to
/// a component.
public enum Component: Hashable, Sendable {
  case apiServer
  case controllerManager
  case cloudControllerManager
  case scheduler
  /// An etcd member, by its index.
  case etcd(Int)
  /// An additional instance of a control plane program, by the program's name and its node.
  case standby(String, on: String)
  case metricsServer
  /// A volume provisioner, by the name that StorageClasses use for it.
  case provisioner(String)
  /// By node name.
  case kubelet(String)
  /// By node name.
  case flanneld(String)
  /// A controller that runs in a pod, by the pod's namespace and name.
  case controller(String)
  /// Any other systemd unit, such as containerd, docker or kube-proxy, and its machine.
  case unit(String, on: String)
  /// The programs in a pod's container or in a Docker container.
  indirect case container(Place)
  /// A command line that is running, by its process index.
  case process(Int)

  /// False only for a `process`, such as a kubectl command.
  public var isClusterComponent: Bool { if case .process = self { false } else { true } }

  public var isControlPlane: Bool {
    switch self {
    case .apiServer, .controllerManager, .cloudControllerManager, .scheduler, .etcd, .standby: true
    default: false
    }
  }

  /// The name for messages to the learner.
  public var name: String {
    switch self {
    case .apiServer: "kube-apiserver"
    case .controllerManager: "kube-controller-manager"
    case .cloudControllerManager: "cloud-controller-manager"
    case .scheduler: "kube-scheduler"
    case .standby(let name, _), .unit(let name, _): name
    case .container(let place): if case .container(_, _, let name) = place { name } else { "" }
    case .metricsServer: "metrics-server"
    case .provisioner(let name): name
    case .etcd(let member): member == 0 ? "etcd" : "etcd-\(member + 1)"
    case .kubelet(let node): "kubelet on \(node)"
    case .flanneld(let node): "flanneld on \(node)"
    case .controller(let pod): String(pod.split(separator: "/").last ?? "")
    case .process(let number): "process \(number)"
    }
  }
}
