import Cluster
import Getopt
import Messages

/// The commands, flags and add-ons of minikube and gcloud that are not simulated.
enum ClusterClientLimitations {
  static let tables: [LimitationTable] = [minikube, addons, gcloud]

  static let minikube = LimitationTable(
    "minikube", in: .clusters,
    adding: FlagTables.clients["commands of minikube"].rows(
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
    "gcloud", in: .clusters,
    values: [
      "machineLimit": String(Gcloud.machineLimit), "project": GKECluster.project,
      "zone": Gcloud.defaultZone,
    ], describe: { FlagTables.clients.description(of: "gcloud " + $0) })
}
