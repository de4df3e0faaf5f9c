import Cluster
import Tree

// `gcloud container node-pools`.
extension Gcloud {
  func runPoolCommand(
    _ line: GcloudArguments, _ installation: Installation, _ system: inout System
  ) throws(Halt) {
    guard let name = line["cluster"] else {
      throw line.failure("The required property [cluster] is not currently set.")
    }
    let cluster: GKECluster = try find(name, line, installation)
    switch line.words[2] {
    case "create": try createPool(line.words[3], in: cluster, line, &system)
    case "delete": try deletePool(line.words[3], in: cluster, line, &system)
    default: list(GKENodePool.all(of: cluster), &system)
    }
  }

  private func list(_ pools: [GKENodePool], _ system: inout System) {
    let version = String(system.worldRelease.text.dropFirst())
    let rows: [[String]] = pools.map { [$0.name, $0.machineType, "100", version] }
    system.print(
      Kubeadm.table([["NAME", "MACHINE_TYPE", "DISK_SIZE_GB", "NODE_VERSION"]] + rows, gap: 2))
  }

  private func createPool(
    _ name: String, in cluster: GKECluster, _ line: GcloudArguments, _ system: inout System
  ) throws(Halt) {
    let size: Int = try nodeCount(line["num-nodes"] ?? "3", line)
    try check(name, as: "node_pool.name", line)
    if GKENodePool.all(of: cluster).contains(where: { $0.name == name }) {
      throw line.failure(
        "ResponseError: code=409, message=Already exists: \(path(cluster.name, in: cluster.location))/nodePools/\(name)."
      )
    }
    if cluster.nodes.isEmpty {
      throw Self.unsimulated("with an empty node pool", shownAs: "with an empty node pool", &system)
    }
    let pool = GKENodePool(
      cluster: cluster, name: name, machineType: machineType(line, &system), size: size)
    try pool.checkLimit(&system)
    try pool.resize(&system)
    system.printError(
      "Creating node pool \(name)...done.\nCreated [\(url(cluster))/nodePools/\(name)].")
    list([pool], &system)
  }

  private func deletePool(
    _ name: String, in cluster: GKECluster, _ line: GcloudArguments, _ system: inout System
  ) throws(Halt) {
    let pools: [GKENodePool] = GKENodePool.all(of: cluster)
    guard var pool = pools.first(where: { $0.name == name }) else {
      throw line.failure("No node pool found matching the name [\(name)].")
    }
    guard pools.count > 1 else {
      throw Self.unsimulated("without a node pool", shownAs: "without a node pool", &system)
    }
    try confirm(
      "The following node pool will be deleted.\n[\(name)] in cluster [\(cluster.name)] in [\(cluster.location)]",
      line, &system)
    pool.size = 0
    try pool.resize(&system)
    system.printError(
      "Deleting node pool \(name)...done.\nDeleted [\(url(cluster))/nodePools/\(name)].")
  }
}
