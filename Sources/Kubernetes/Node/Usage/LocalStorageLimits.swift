import Files
import Resources
import Simulation
import Tree

/// The limits on what a pod writes to its node's disk (`localStorageEviction` in pkg/kubelet/eviction).
package enum LocalStorageLimits {
  /// The period of the kubelet's eviction manager.
  package static let evictionPeriod: Milliseconds = .seconds(10)

  /// Returns the eviction message for the first limit that a pod exceeds, or nil.
  package static func excess(of pod: Object<Pod>, _ uid: String, on node: String, _ files: Disks)
    -> String?
  {
    func used(_ volume: Volume) -> Int64 {
      files.bytes(below: NodePaths.emptyFolder(volume, of: uid), of: DiskName.host(node))
    }
    for volume in pod.spec.volumes {
      guard let limit = volume.sizeLimit, used(volume) > limit.clampedValue else { continue }
      return "Usage of EmptyDir volume \(quoted(volume.name)) exceeds the limit \"\(limit)\". "
    }
    let containers = pod.spec.containers
    let limits = containers.map { $0.resources.limits["ephemeral-storage"] }
    let setLimits = limits.compactMap { $0 }
    guard let first = setLimits.first else { return nil }
    let total = setLimits.dropFirst().reduce(first, +)
    let layers = containers.map {
      files.bytes(below: "", of: DiskName.layer(.container(node: node, pod: uid, name: $0.name)))
    }
    let volumes = pod.spec.volumes.filter { $0.emptyDir["medium"]?.string != "Memory" }.map(used)
    if (layers + volumes).reduce(0, +) > total.clampedValue {
      return "Pod ephemeral local storage usage exceeds the total limit of containers \(total). "
    }
    for index in containers.indices {
      guard let limit = limits[index], layers[index] > limit.clampedValue else { continue }
      return
        "Container \(containers[index].name) exceeded its local ephemeral storage limit \"\(limit)\". "
    }
    return nil
  }
}

extension Volume {
  /// The `sizeLimit` of an emptyDir; nil where it has none, which is also what zero means.
  var sizeLimit: Quantity? {
    guard let tree = emptyDir["sizeLimit"], let limit = try? Quantity(tree: tree),
      limit.clampedValue > 0
    else { return nil }
    return limit
  }
}
