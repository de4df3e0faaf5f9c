import Getopt
import Messages

/// Flags of the control plane's programs that are valid but do not change the model's behavior.
package enum ComponentLimitations {
  package static let tables: [LimitationTable] = [flags, settings]

  static var shortPeriod: Limitation? { settings["a control plane period shorter than 250ms"] }

  package static var secondScheduler: Limitation? { settings["a second kube-scheduler process"] }

  package static func schedulerSetting(_ name: String) -> Limitation? {
    settings[
      "other KubeSchedulerConfiguration fields", shownAs: "KubeSchedulerConfiguration \(name)"]
  }

  /// - Parameter names: The flags of `options`, in the order given.
  static func limitations(of program: String, _ names: [String], _ options: LongOptions)
    -> [Limitation]
  {
    names.flatMap { name -> [Limitation] in
      let value = options[name] ?? ""
      if name.hasSuffix("able-admission-plugins") {
        return options.list(name).filter { !admissionPlugins.contains($0) }.compactMap {
          flags["admission plugins", shownAs: "\(program) --\(name)=\($0)"]
        }
      }
      let isSimulated: Bool = FlagTables.controlPlane[program]["--" + name]?.description == nil
      if isSimulated || assumed[name] == value { return [] }
      if ComponentDurations.flags.contains(where: { $0.name == name }) { return [] }
      let shown = "\(program) --\(name)"
      let found = flags["--" + name, shownAs: shown] ?? flags["other flags", shownAs: shown]
      return found.map { [$0] } ?? []
    }
  }

  /// Flags whose kubeadm value the model has built in.
  private static let assumed: [String: String] = [
    "allocate-node-cidrs": "true", "allow-privileged": "true", "authorization-mode": "Node,RBAC",
    "client-cert-auth": "true", "cluster-signing-cert-file": "/etc/kubernetes/pki/ca.crt",
    "cluster-signing-key-file": "/etc/kubernetes/pki/ca.key", "enable-bootstrap-token-auth": "true",
    "experimental-initial-corrupt-check": "true",
    "experimental-watch-progress-notify-interval": "5s",
    "kubelet-preferred-address-types": "InternalIP,ExternalIP,Hostname", "leader-elect": "true",
    "peer-client-cert-auth": "true", "requestheader-allowed-names": "front-proxy-client",
    "requestheader-extra-headers-prefix": "X-Remote-Extra-",
    "requestheader-group-headers": "X-Remote-Group",
    "requestheader-username-headers": "X-Remote-User", "root-ca-file": "/etc/kubernetes/pki/ca.crt",
    "service-account-issuer": "https://kubernetes.default.svc.cluster.local",
    "service-account-private-key-file": "/etc/kubernetes/pki/sa.key",
    "service-cluster-ip-range": "10.96.0.0/12", "snapshot-count": "10000",
    "use-service-account-credentials": "true",
  ]

  /// The admission plugins that the flags can turn on and off.
  private static let admissionPlugins: Set<String> = [
    "AlwaysPullImages", "DefaultIngressClass", "DefaultStorageClass", "DefaultTolerationSeconds",
    "LimitRanger", "NamespaceAutoProvision", "NodeRestriction", "PodSecurity", "ResourceQuota",
    "RuntimeClass", "ServiceAccount",
  ]

  private static let unchanged = Text(
    "Here the component starts but keeps kubeadm's default behavior; use a real cluster to test the setting.",
    "这里组件能启动，但仍保持 kubeadm 的默认行为；请在真实集群中验证该设置。")

  private static let settings = LimitationTable(
    "Scheduler and controller manager settings",
    [
      .init(
        other: "other KubeSchedulerConfiguration fields",
        instead: Text(
          "Try profiles, filter and score plugins, their weights, or the scoringStrategy of NodeResourcesFit.",
          "可以试试 profiles、过滤和打分插件及其权重，或 NodeResourcesFit 的 scoringStrategy。")),
      .init(
        ["a second kube-scheduler process"],
        real: Text(
          "A real one schedules the Pods that name one of its profiles.",
          "真实的第二个调度器会调度 schedulerName 与其 profile 同名的 Pod。"),
        instead: Text(
          "Add a profile to the --config file of the control plane's scheduler.",
          "请在控制平面调度器的 --config 文件中添加一个 profile。")),
      .init(
        ["a control plane period shorter than 250ms"],
        real: Text("A real component runs its loop that often.", "真实的组件会按该周期执行循环。"),
        instead: Text("Here the loop runs every 250ms.", "这里的循环每 250ms 执行一次。")),
    ],
    describe: { FlagTables.servers.description(of: $0) })

  private static let flags = LimitationTable(
    "Control plane flags",
    [
      .init(
        ["--encryption-provider-config"],
        real: Text(
          "A real API server encrypts the listed resources before it writes them to etcd.",
          "真实的 API 服务器会先加密所列资源，再写入 etcd。"),
        instead: Text(
          "Here Secrets stay readable, which etcdctl get shows.",
          "这里 Secret 仍是明文，可用 etcdctl get 查看。")),
      .init(
        ["--audit-policy-file", "--audit-log-path"],
        real: Text(
          "A real API server logs the requests that the policy selects.", "真实的 API 服务器会记录策略选中的请求。"),
        instead: Text("Use why to see who changed an object.", "可用 why 查看是谁修改了对象。")),
      .init(
        ["admission plugins"],
        real: Text(
          "A real API server turns this admission plugin on or off.", "真实的 API 服务器会启用或禁用该准入插件。"),
        instead: Text(
          "Try AlwaysPullImages, LimitRanger, NamespaceAutoProvision or PodSecurity.",
          "可以试试 AlwaysPullImages、LimitRanger、NamespaceAutoProvision 或 PodSecurity。")),
      .init(other: "other flags", instead: unchanged),
    ]
      + FlagTables.controlPlane["kube-apiserver"].rows(
        instead: Text(
          "Use client certificates or ServiceAccount tokens with RBAC.",
          "请使用客户端证书或 ServiceAccount 令牌，并配合 RBAC。")
      ) {
        ["--authorization-mode", "--anonymous-auth", "--token-auth-file"].contains($0) ? $0 : nil
      },
    describe: { FlagTables.controlPlane.description(of: $0) })
}
