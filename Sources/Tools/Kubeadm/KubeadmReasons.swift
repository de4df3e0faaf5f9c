import Cluster
import Messages

/// The explanations that `why` gives when kubeadm fails to install, join or upgrade a node.
enum KubeadmReasons {
  private static let newJoinCommand = Text(
    "Run kubeadm token create --print-join-command on the control plane, and use the command that it prints",
    "在控制平面上运行 kubeadm token create --print-join-command，再使用它输出的命令")

  static func leftover(_ path: String, on host: String) -> Reason {
    Reason(
      .command, .taken(.file(path)),
      Text(
        "\(host) still has \(path) from an earlier kubeadm init or join",
        "\(host) 上还留有之前 kubeadm init 或 join 生成的 \(path)"),
      fix: Text(
        "To set up \(host) again, run sudo kubeadm reset there first; this erases its cluster state",
        "如果要重新配置 \(host)，先在它上面运行 sudo kubeadm reset；这会清除该节点上的集群状态"),
      evidence: [.on(host, "sudo ls " + path)])
  }

  static func port(_ port: Int, heldBy program: String, on host: String) -> Reason {
    Reason(
      .command, .taken(.port(port), by: .program(program)),
      Text(
        "\(program) already runs on \(host) and holds port \(port)",
        "\(program) 已在 \(host) 上运行，占用了端口 \(port)"),
      fix: Text("Stop \(program) first", "先停止 \(program)"),
      evidence: [.on(host, "ps aux", shows: program)])
  }

  static func stoppedRuntime(on host: String) -> Reason {
    Reason(
      .command, .unavailable(.program("containerd")),
      Text("The container runtime on \(host) does not respond", "\(host) 上的容器运行时没有响应"),
      fix: Text(
        "Check that /etc/containerd/config.toml does not disable cri, and restart containerd",
        "确认 /etc/containerd/config.toml 没有禁用 cri，然后重启 containerd"),
      evidence: [.on(host, "systemctl status containerd")]
    ).blocked(by: .component(.unit("containerd", on: host)))
  }

  static func noForwarding(on host: String) -> Reason {
    Reason(
      .command, .mismatch(.file("/proc/sys/net/ipv4/ip_forward"), wanted: "0", found: "1"),
      Text(
        "net.ipv4.ip_forward is 0 on \(host), but a node must forward its pods' packets",
        "\(host) 上的 net.ipv4.ip_forward 为 0，但节点必须转发 Pod 的数据包"),
      fix: Text(
        "Run sudo sysctl -w net.ipv4.ip_forward=1 there, and save the setting in /etc/sysctl.d",
        "在该节点上运行 sudo sysctl -w net.ipv4.ip_forward=1，并把该设置保存到 /etc/sysctl.d"),
      evidence: [.on(host, "sysctl net.ipv4.ip_forward", shows: "ip_forward = 0")])
  }

  static let incompleteJoin = Reason(
    .command, .invalid(.command),
    Text(
      "kubeadm join needs the API server's address, a --token such as abcdef.0123456789abcdef, and --discovery-token-ca-cert-hash",
      "kubeadm join 需要 API 服务器的地址、形如 abcdef.0123456789abcdef 的 --token，以及 --discovery-token-ca-cert-hash"
    ),
    fix: newJoinCommand)

  static let wrongHash = Reason(
    .command, .invalid(.flag("--discovery-token-ca-cert-hash")),
    Text(
      "--discovery-token-ca-cert-hash is not the hash of this cluster's CA",
      "--discovery-token-ca-cert-hash 不是本集群 CA 的哈希值"),
    fix: newJoinCommand)

  static let wrongSecret = Reason(
    .command, .invalid(.flag("--token")),
    Text("The token's ID exists, but the secret after its dot is wrong", "令牌 ID 存在，但点号之后的密钥不正确"),
    fix: newJoinCommand)

  static func unknownToken(_ id: String) -> Reason {
    Reason(
      .command, .missing(.object(kind: "token", name: id), namedBy: .flag("--token")),
      Text(
        "The cluster has no valid bootstrap token \(id): it has expired (after 24 hours by default), was deleted or never existed",
        "集群中没有有效的引导令牌 \(id)：它已过期（默认有效期为 24 小时）、已被删除或从未创建"),
      fix: newJoinCommand)
  }

  static func wrongServer(_ requested: String, actual: String) -> Reason {
    Reason(
      .command, .mismatch(.address(requested), wanted: requested, found: actual),
      Text(
        "The API server is at \(actual), not at \(requested)",
        "API 服务器的地址是 \(actual)，而不是 \(requested)"),
      fix: newJoinCommand, evidence: [Evidence("kubectl cluster-info")])
  }

  private static let newCertificateKey = Text(
    "Run kubeadm init phase upload-certs --upload-certs on a control plane node, and pass the key that it prints as --certificate-key",
    "在控制平面节点上运行 kubeadm init phase upload-certs --upload-certs，再把输出的密钥传给 --certificate-key")

  static let noUploadedCertificates = Reason(
    .command, .missing(.object(kind: "Secret", name: "kubeadm-certs")),
    Text(
      "The shared certificates were never uploaded, or have expired after two hours",
      "共用的证书从未上传，或者已在 2 小时后过期"),
    fix: newCertificateKey)

  static let wrongCertificateKey = Reason(
    .command, .invalid(.flag("--certificate-key")),
    Text(
      "--certificate-key is not the key of the latest upload", "--certificate-key 不是最近一次上传所用的密钥"),
    fix: newCertificateKey)

  static func noSharedCertificates(on host: String) -> Reason {
    Reason(
      .command, .missing(.flag("--certificate-key")),
      Text(
        "\(host) lacks the CAs and keys that all control plane nodes share",
        "\(host) 缺少所有控制平面节点共用的 CA 和密钥"),
      fix: newCertificateKey)
  }

  static let noEndpoint = Reason(
    .command, .missing(.flag("--control-plane-endpoint")),
    Text(
      "The cluster has no controlPlaneEndpoint, so it can have only one control plane node",
      "集群没有设置 controlPlaneEndpoint，因此只能有一个控制平面节点"),
    fix: Text(
      "Create the cluster with a load balancer as its --control-plane-endpoint",
      "创建集群时，用 --control-plane-endpoint 指定负载均衡器"),
    evidence: [
      Evidence("kubectl -n kube-system get cm kubeadm-config -o yaml").lacking(
        "controlPlaneEndpoint")
    ])

  static func deadMember(_ name: String) -> Reason {
    Reason(
      .command, .unavailable(.program("etcd")),
      Text(
        "etcd still lists the member \(name), which does not respond",
        "etcd 的成员列表中仍有 \(name)，但该成员没有响应"),
      fix: Text(
        "Repair it or use etcdctl member remove, then run kubeadm reset on the joining node and join again",
        "修复该成员或用 etcdctl member remove 将其移除，然后在待加入的节点上运行 kubeadm reset 并重新加入"))
  }

  static func takenName(_ name: String) -> Reason {
    Reason(
      .command, .taken(.object(kind: "Node", name: name)),
      Text(
        "The cluster still has a ready Node named \(name); kubeadm reset does not delete it",
        "集群中仍有名为 \(name) 的就绪节点；kubeadm reset 不会删除 Node 对象"),
      fix: Text(
        "Run kubectl delete node \(name), and join again", "运行 kubectl delete node \(name)，然后重新加入"),
      evidence: [Evidence("kubectl get nodes", shows: name)])
  }

  static func noAdminKubeconfig(on host: String) -> Reason {
    Reason(
      .command, .missing(.file("/etc/kubernetes/admin.conf")),
      Text(
        "\(host) has no /etc/kubernetes/admin.conf, which kubeadm writes only on a control plane node",
        "\(host) 上没有 /etc/kubernetes/admin.conf，kubeadm 只在控制平面节点上生成该文件"),
      fix: Text("Run the command on a node that has this file", "在有该文件的节点上运行此命令"),
      evidence: [Evidence.on(host, "ls /etc/kubernetes").lacking("admin.conf")])
  }

  static func notControlPlane(_ host: String) -> Reason {
    Reason(
      .command, .invalid(.command),
      Text(
        "kubeadm upgrade apply is for a control plane node, and \(host) is not one",
        "kubeadm upgrade apply 用于控制平面节点，而 \(host) 不是"),
      fix: Text("On a worker, run kubeadm upgrade node", "在工作节点上应运行 kubeadm upgrade node"),
      evidence: [Evidence("kubectl get nodes", shows: "control-plane")])
  }

  /// The first rule of the version skew policy that a refused upgrade breaks.
  static func skew(
    to target: Release, from current: Release, kubeadm kubeadmRelease: Release, on host: String
  )
    -> Reason
  {
    if abs(target.minor - current.minor) > 1 {
      return Reason(
        .command, .invalid(.command, value: target.text),
        Text(
          "The cluster is at \(current.text), and kubeadm cannot skip a minor version to reach \(target.text)",
          "集群版本是 \(current.text)，kubeadm 不能跳过次版本直接变更到 \(target.text)"),
        fix: Text("Go one minor version at a time", "每次只变更一个次版本"),
        evidence: [Evidence("kubectl version", shows: current.text)])
    }
    if kubeadmRelease < target || kubeadmRelease.minor != target.minor {
      return Reason(
        .command, .mismatch(.program("kubeadm"), wanted: kubeadmRelease.text, found: target.text),
        Text(
          "kubeadm on \(host) is \(kubeadmRelease.text), so it cannot install \(target.text)",
          "\(host) 上的 kubeadm 是 \(kubeadmRelease.text)，无法安装 \(target.text)"),
        fix: Text(
          "Install the kubeadm package of \(target.text) first", "先安装 \(target.text) 的 kubeadm 软件包"),
        evidence: [.on(host, "kubeadm version -o short", shows: kubeadmRelease.text)])
    }
    return Reason(
      .command, .invalid(.program("kubelet")),
      Text(
        "A kubelet is more than three minor versions behind \(target.text)",
        "有 kubelet 比 \(target.text) 落后三个以上的次版本"),
      fix: Text("Upgrade the kubelets first", "先升级 kubelet"),
      evidence: [Evidence("kubectl get nodes")])
  }
}
