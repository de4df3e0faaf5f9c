import Cluster
import Hashing
import Resources
import Simulation
import Tree

import struct Wire.IPv4Address

/// The machines of a GKE cluster's node pool.
struct GKENodePool {
  let cluster: GKECluster
  var name: String = GKECluster.pool
  var machineType: String
  /// The desired number of nodes in each zone.
  var size: Int

  /// The cluster's pools, oldest first, derived from the labels of its nodes. A cluster without
  /// nodes has one empty default pool; no other pool can be empty.
  static func all(of cluster: GKECluster) -> [GKENodePool] {
    var pools: [GKENodePool] = []
    for node in cluster.nodes where !pools.contains(where: { $0.name == poolName(of: node) }) {
      var pool = GKENodePool(
        cluster: cluster, name: poolName(of: node),
        machineType: node.labels[GKECluster.machineTypeLabel] ?? cluster.machineType, size: 0)
      pool.size = pool.nodes(in: node.labels[GKECluster.zoneLabel] ?? "").count
      pools.append(pool)
    }
    return pools.isEmpty
      ? [GKENodePool(cluster: cluster, machineType: cluster.machineType, size: 0)] : pools
  }

  private static func poolName(of node: WorldSetup.NodeSetup) -> String {
    node.labels[GKECluster.poolLabel] ?? GKECluster.pool
  }

  static func isZone(_ location: String) -> Bool { location.split(separator: "-").count == 3 }

  /// The zones of a location: a zone itself, or three zones of a region. Nil if it is neither.
  static func zones(of location: String) -> [String]? {
    let parts: [Substring] = location.split(separator: "-", omittingEmptySubsequences: false)
    guard (2...3).contains(parts.count), parts[1].last?.isNumber == true,
      NameRules.dns1035Label(location).isEmpty
    else { return nil }
    if parts.count == 3 { return parts[2].count == 1 ? [location] : nil }
    let letters: String = ["europe-west1", "us-east1"].contains(location) ? "bcd" : "abc"
    return letters.map { "\(location)-\($0)" }
  }

  /// The CPU count and memory of a machine type; nil if it is not simulated.
  static func capacity(of type: String) -> (cpu: Int, mebibytes: Int)? {
    if let memory = ["e2-micro": 1024, "e2-small": 2048, "e2-medium": 4096][type] {
      return (2, memory)
    }
    let parts: [Substring] = type.split(separator: "-")
    guard parts.count == 3, ["e2", "n1", "n2", "n2d"].contains(parts[0]), parts[1] == "standard",
      let cpu = Int(parts[2]), [2, 4, 8, 16, 32].contains(cpu) || type == "n1-standard-1"
    else { return nil }
    return (cpu, cpu * (parts[0] == "n1" ? 3840 : 4096))
  }

  private func nodes(in zone: String) -> [String] {
    cluster.nodes.filter {
      Self.poolName(of: $0) == name && $0.labels[GKECluster.zoneLabel] == zone
    }.map(\.name)
  }

  /// The zone of each node to add.
  private var additions: [String] {
    cluster.zones.flatMap { zone in
      repeatElement(zone, count: max(0, min(size - nodes(in: zone).count, Gcloud.machineLimit)))
    }
  }

  /// Ends the command with a note if the desired size is not simulated.
  func checkLimit(_ system: inout System) throws(Halt) {
    if size == 0, name != GKECluster.pool || Self.all(of: cluster).count > 1 {
      throw Gcloud.unsimulated("with an empty node pool", shownAs: "--num-nodes 0", &system)
    }
    if system.installation().setup.nodes.count + additions.count > Gcloud.machineLimit {
      throw Gcloud.unsimulated("with many nodes", shownAs: "--num-nodes \(size)", &system)
    }
  }

  /// Adds nodes, or drains and removes them, until each zone has `size` of them.
  func resize(_ system: inout System) throws(Halt) {
    if !additions.isEmpty { try system.sleep(.seconds(30)) }
    for zone in additions {
      let node: WorldSetup.NodeSetup = machine(in: zone, system.installation().setup)
      try system.install(.addNode(node))
    }
    let surplus: [String] = cluster.zones.flatMap { nodes(in: $0).dropFirst(size) }
    for name in surplus { _ = try system.output(of: "kubectl cordon " + name, on: name) }
    for name in surplus {
      // GKE honors disruption budgets for an hour, and then removes the node regardless.
      _ = try system.output(
        of: "kubectl drain \(name) --ignore-daemonsets --delete-emptydir-data --force --timeout=1h",
        on: name)
      try system.install(.removeNode(name))
    }
  }

  private func machine(in zone: String, _ setup: WorldSetup) -> WorldSetup.NodeSetup {
    let index: Int = setup.nodes.count
    let group: String =
      nodes(in: zone).first.map { String($0.dropLast(5)) }
      ?? "gke-\(cluster.name.prefix(20))-\(name.prefix(16))-\(SHA256.hex(of: cluster.name + zone).prefix(8))"
    // The node's index, in the last two hexadecimal digits, makes the name unique.
    let suffix: String =
      SHA256.hex(of: "\(group) \(index)").prefix(2) + hexadecimal(UInt64(index), digits: 2)
    var node: WorldSetup.NodeSetup = setup.nodes[0]
    node.name = "\(group)-\(suffix)"
    node.address =
      IPv4Address(parsing: node.address).map { IPv4Address($0.bits &+ UInt32(index)).description }
      ?? ""
    if let (cpu, mebibytes) = Self.capacity(of: machineType) {
      node.cpu = "\(cpu)"
      node.memory = "\(mebibytes)Mi"
    }
    node.labels[GKECluster.poolLabel] = name
    node.labels[GKECluster.machineTypeLabel] = machineType
    node.labels[GKECluster.zoneLabel] = zone
    node.labels["topology.kubernetes.io/region"] = String(zone.dropLast(2))
    return node
  }
}
