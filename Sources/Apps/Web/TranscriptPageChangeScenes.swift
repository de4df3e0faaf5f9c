import Narration
import Pictures
import Snapshots
import Tree

/// The scenes that a transcript page shows at each visible change. A change beyond the limits has
/// no scene, but the page still shows its sentence.
struct PageChangeScenes {
  /// The most scenes for one input.
  static let inputLimit: Int = 30
  /// The most scenes for a page, which bounds the rendering time. In a large world, a scene counts
  /// once for every 50 objects in it.
  static let pageLimit: Int = 300

  private var pool = ValuePool()
  /// Triples of a frame's number, a change's index in the frame, and its scenes' index in the pool.
  private var entries: [Int] = []
  /// The scenes so far, counted as for `pageLimit`.
  private var cost: Int = 0
  /// The scenes of the previous frame.
  private var lastScenes: Scenes?
  /// The number of scenes that required replaying the world to a change, which is the slow path.
  private(set) var replayCount: Int = 0

  var isEmpty: Bool { entries.isEmpty }
  var bytes: Int { pool.bytes + entries.count * 6 }
  var tree: Value { ["pool": .array(pool.entries), "entries": Value(numbers: entries)] }

  /// - Parameter present: the frame's own scenes.
  mutating func add(
    _ changes: FrameChanges, of frame: ViewFrame, number: Int, present: Scenes,
    _ cache: inout SceneCache
  ) {
    defer { lastScenes = present }
    guard !changes.steps.isEmpty else { return }
    let end: Snapshot = frame.snapshot
    let isAboutDocker: Bool = frame.isAboutDocker
    let hasPacket: Bool = frame.scene == .packet
    let needsReplay: Bool =
      hasPacket || frame.sendsRequest
      || lastScenes.map { present.keepsMachines(of: $0, through: changes.new) } != true
    let size: Int = max(1, present.cardCount / 50)
    var previous: Snapshot?
    var scenes: Int? = nil
    var count: Int = 0
    for (index, change) in changes.steps.map(\.change).enumerated() {
      // Changes of one event have the same scenes.
      if scenes == nil || change.position != changes.steps[index - 1].change.position {
        guard count < Self.inputLimit, cost + size <= Self.pageLimit else { return }
        count += 1
        cost += size
        var tree: Value
        if !needsReplay,
          let found = end.scenes(at: change, like: present, isAboutDocker: isAboutDocker)
        {
          tree = ViewFrame.tree(of: found, at: change)
          frame.addPicture(to: &tree, in: end, at: change, isReverted: true)
        } else {
          let snapshot: Snapshot = end.moved(to: change, after: previous)
          previous = snapshot
          replayCount += 1
          tree = ViewFrame.tree(
            of: snapshot.scenes(since: nil, isAboutDocker: isAboutDocker), at: change)
          frame.addPicture(to: &tree, in: snapshot, at: change)
          if hasPacket { tree["packet"] = snapshot.packetScene(&cache) }
        }
        scenes = pool.add(tree)
      }
      if let scenes { entries += [number, index, scenes] }
    }
  }
}
