import Cluster
import Tree

extension WorldSetup {
  /// Adds CoreDNS and its Service, with the image already on every node.
  package mutating func addClusterDNS() {
    let addon: [Value] = WorldIncludes.items(of: "manifests/coredns.yaml").map {
      release.version($0, from: .defaultRelease)
    }
    let images: [String] = addon.compactMap {
      $0["spec"]?["template"]?["spec"]?["containers"]?[0]?["image"]?.string
    }
    for index in nodes.indices {
      nodes[index].images = (nodes[index].images ?? ImageRegistry.preloaded) + images
    }
    objects = addon + objects
  }
}
