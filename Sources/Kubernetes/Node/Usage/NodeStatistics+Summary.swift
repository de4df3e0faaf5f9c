import Resources
import Simulation
import Tree

// The Summary API (k8s.io/kubelet/pkg/apis/stats/v1alpha1).
extension NodeStatistics {
  package func summary(withDisk: Bool) -> Value {
    var node: Value = ["nodeName": .string(name), "startTime": Time(Instant.zero).tree]
    add(usage, limit: memoryCapacity, to: &node)
    if withDisk {
      node["fs"] = [
        "time": Time(now).tree, "availableBytes": .int(disk.size - disk.used),
        "capacityBytes": .int(disk.size), "usedBytes": .int(disk.used),
      ]
    }
    return ["node": node, "pods": .array(pods.map(summary))]
  }

  private func summary(of entry: PodEntry) -> Value {
    let pod = entry.pod
    let containers = entry.containers.map { container -> Value in
      var tree: Value = [
        "name": .string(container.name), "startTime": Time(container.startedAt).tree,
      ]
      add(container.usage, limit: container.memoryLimit, to: &tree)
      return tree
    }
    let reference: Value = [
      "name": .string(pod.name), "namespace": .string(pod.namespace), "uid": .string(pod.uid),
    ]
    let start = pod.status.startTime ?? Time(entry.containers.map(\.startedAt).min() ?? now)
    var tree: Value = ["podRef": reference, "startTime": start.tree]
    tree["containers"] = .array(containers)
    add(entry.usage, limit: nil, to: &tree)
    return tree
  }

  private func add(_ usage: CgroupUsage, limit: Int64?, to tree: inout Value) {
    tree["cpu"] = [
      "time": Time(now).tree, "usageNanoCores": .int(usage.nanocores),
      "usageCoreNanoSeconds": .int(usage.microseconds *| 1_000),
    ]
    var memory: Value = ["time": Time(now).tree]
    if let limit { memory["availableBytes"] = .int(max(0, limit -| usage.memory)) }
    // The page cache is not simulated, so these are equal.
    for key in ["usageBytes", "workingSetBytes", "rssBytes"] { memory[key] = .int(usage.memory) }
    tree["memory"] = memory
  }
}
