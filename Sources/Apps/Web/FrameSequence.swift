import Inspection
import Narration
import Pictures
import Snapshots
import Tree

extension NumberedFrame {
  /// The scenes at some of the frame's changes, from one forward pass: `SceneSequence` in
  /// `Data/js/types/viewer.d.ts`. Nil unless the indices exist and ascend.
  ///
  /// - Parameters:
  ///   - indices: indices into the frame's changes; -1 means the state before the first change.
  ///   - proceeds: called after each scene. Return false to leave the remaining changes to another
  ///     request.
  package func sequence(_ indices: [Int], withPacket: Bool, while proceeds: () -> Bool) -> Value? {
    let changes: FrameChanges = changes
    guard let origin = changes.origin, let first = indices.first, let last = indices.last,
      first >= -1, last < changes.steps.count,
      zip(indices, indices.dropFirst()).allSatisfy({ $0 < $1 })
    else { return nil }
    let end: Snapshot = frame.snapshot
    let isAboutDocker: Bool = frame.isAboutDocker
    var pool = ValuePool()
    var cache = SceneCache()
    var previous: Snapshot?
    var entries: [Int] = []
    for index in indices {
      let change: VisibleChange? = index < 0 ? nil : changes.steps[index].change
      let snapshot: Snapshot = change.map { end.moved(to: $0, after: previous) } ?? origin
      let scenes: Scenes = snapshot.scenes(since: nil, isAboutDocker: isAboutDocker)
      var tree: Value =
        change.map { ViewFrame.tree(of: scenes, at: $0) }
        ?? ["cluster": scenes.cluster.tree, "objects": scenes.objects.tree, "requests": []]
      frame.addPicture(to: &tree, in: snapshot, at: change)
      if withPacket { tree["packet"] = snapshot.packetScene(&cache) }
      entries.append(pool.add(tree))
      // The origin's timeline lacks the input, so no replay can start there.
      guard change != nil else { continue }
      previous = snapshot
      guard proceeds() else { break }
    }
    return ["pool": .array(pool.entries), "scenes": Value(numbers: entries)]
  }

  /// An object's details at one of the frame's changes. Index -1 means before the first change.
  package func details(of id: String, atChange index: Int) -> Value? {
    guard index == -1 else { return frame.details(of: id, atChange: index) }
    var cache = DetailsCache()
    return changes.origin?.details(of: id, since: nil, &cache)?.tree
  }
}
