import Cluster

/// Caches the networks that are built for drawing, across the frames and changes of one branch.
package struct SceneCache {
  /// A frame's scenes are drawn before those of its earlier changes, so several topologies are in
  /// use at once.
  private static let networkLimit: Int = 8

  /// Networks that were built only to be drawn, the newest last.
  private var networks: [(topology: [String], excerpt: NetworkExcerpt?)] = []

  package init() {}

  /// The overview of a world's network; nil if it has none. Building a network takes longer than
  /// drawing all scenes, so that is done once for each topology.
  mutating func network(of world: World) -> NetworkExcerpt? {
    if world.network != nil { return world.network.map { NetworkExcerpt($0.fabric) } }
    let topology: [String] = world.topology
    if let known = networks.last(where: { $0.topology == topology }) { return known.excerpt }
    var copy: World = world
    copy.materializeNetwork()
    let excerpt: NetworkExcerpt? = copy.network.map { NetworkExcerpt($0.fabric) }
    networks = networks.suffix(Self.networkLimit - 1) + [(topology, excerpt)]
    return excerpt
  }
}
