import Cluster
import Getopt
import Resources

/// The limits of minikube and gcloud.
enum ClusterClientLimitations {
  static let tables: [LimitationTable] = [minikube, addons, gcloud]

  private static let omitted = Text(
    "Here the command runs as if you had omitted it.", "这里会按未指定该选项的方式执行。")

  static let minikube = LimitationTable(
    "minikube", prefix: Text("minikube ", "minikube "),
    [
      .init(
        ["in other worlds", "--profile"],
        real: Text(
          "The real minikube creates any number of clusters on your machine.",
          "真实的 minikube 可以在本机创建任意多个集群。"),
        instead: Text(
          "A world holds one cluster; start kubestep sandbox --world minikube and use the default profile.",
          "一个环境只有一个集群；请运行 kubestep sandbox --world minikube，并使用默认 profile。")),
      .init(
        ["kubectl", "ssh"],
        real: Text("It runs kubectl or a shell for the cluster.", "它会为集群运行 kubectl 或 shell。"),
        instead: Text("Use kubectl or ssh minikube directly.", "请直接使用 kubectl 或 ssh minikube。")),
      .init(
        ["tunnel"],
        real: Text(
          "It gives LoadBalancer Services an address that your machine can reach.",
          "它会为 LoadBalancer 类型的 Service 提供本机可访问的地址。"),
        instead: Text(
          "Use minikube service NAME --url or kubectl port-forward.",
          "请使用 minikube service NAME --url 或 kubectl port-forward。")),
      .init(other: "other flags", instead: omitted),
    ]
      + FlagTables.clients["commands of minikube"].rows(
        instead: Text(
          "Run minikube --help for the commands that work here.", "运行 minikube --help 查看这里可用的命令。")),
    describe: { FlagTables.clients.description(of: "minikube " + $0) })

  static let addons = LimitationTable(
    "minikube add-ons", prefix: Text("the minikube add-on ", "minikube 插件 "),
    FlagTables.clients["add-ons of minikube"].rows(
      instead: Text(
        "The add-ons that work here are default-storageclass, ingress, metrics-server and storage-provisioner.",
        "这里可用的插件有 default-storageclass、ingress、metrics-server 和 storage-provisioner。")))

  static let gcloud = LimitationTable(
    "gcloud", prefix: Text("gcloud ", "gcloud "),
    [
      .init(
        ["in other worlds"],
        real: Text(
          "It manages the resources of a Google Cloud project.", "它用于管理 Google Cloud 项目中的资源。"),
        instead: Text("Start kubestep sandbox --world gke.", "请运行 kubestep sandbox --world gke。")),
      .init(
        ["with a second cluster"],
        real: Text("A real project can have many clusters.", "真实的项目可以有多个集群。"),
        instead: Text(
          "A world holds one cluster; first remove the existing one with gcloud container clusters delete.",
          "一个环境只有一个集群；请先用 gcloud container clusters delete 删除现有集群。")),
      .init(
        ["with an empty node pool", "without a node pool"],
        real: Text(
          "A real cluster can have empty node pools, or none.", "真实的集群可以有空的节点池，也可以没有节点池。"),
        instead: Text(
          "Here default-pool can be empty only if it is the only pool; keep a node in every other pool.",
          "这里只有当 default-pool 是唯一的节点池时它才能为空；请在其他每个节点池中至少保留一个节点。")),
      .init(
        ["with many nodes"],
        real: Text("A real cluster can have thousands of nodes.", "真实的集群可以有数千个节点。"),
        instead: Text(
          "One session can create \(Gcloud.machineLimit) machines in all; ask for fewer.",
          "一次会话总共最多创建 \(Gcloud.machineLimit) 台机器；请减少节点数。")),
      .init(
        ["auth", "config", "init", "services", "--project"],
        real: Text(
          "It sets up your account, project or defaults.", "它用于设置账号、项目或默认值。"),
        instead: Text(
          "You are already signed in to \(GKECluster.project), and the default zone is \(Gcloud.defaultZone); use --zone for another.",
          "这里已登录到 \(GKECluster.project)，默认可用区为 \(Gcloud.defaultZone)；如需其他可用区，请使用 --zone。")),
      .init(
        ["other commands"],
        real: Text(
          "The real gcloud also manages autoscaling, upgrades, VMs, networks and other Google Cloud resources.",
          "真实的 gcloud 还可以管理自动扩缩容、升级、虚拟机、网络等 Google Cloud 资源。"),
        instead: Text(
          "Run gcloud --help for the commands that work here.", "运行 gcloud --help 查看这里可用的命令。")),
      .init(other: "other flags", instead: omitted),
    ],
    describe: { FlagTables.clients.description(of: "gcloud " + $0) })
}
