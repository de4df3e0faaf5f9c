import Inspection
import Messages
import Narration
import Pictures
import Snapshots
import Timeline
import Tree

/// The frames of a transcript page and their details, within a size budget.
///
/// When the budget is exceeded, the scenes at visible changes go first, then the details (`why`, then
/// changes, then YAML), and then the frames of later inputs.
struct PagePictures {
  /// One field of the object details, stored as a log of updates to each object's text.
  private struct Layer {
    let field: String
    let title: Text
    var pool = ValuePool()
    /// Groups of four: a frame's number, the pool indices of an object's ID and of its new text,
    /// and 1 if the text is dated, which means that it may be stale by the next frame in `moves`.
    var updates: [Int] = []
    /// The pool index of the latest text, by object ID.
    var latest: [String: Int] = [:]
    var updateBytes: Int = 0

    mutating func record(_ text: Value, of id: String, frame: Int, isDated: Bool) {
      let index = pool.add(text)
      guard latest.updateValue(index, forKey: id) != index || isDated else { return }
      let update = [frame, pool.add(.string(id)), index, isDated ? 1 : 0]
      updates += update
      updateBytes += update.reduce(0) { $0 + String($1).utf8.count + 1 }
    }
  }

  /// The most details to compute, summed over all frames, which bounds the rendering time. Each
  /// takes longer in a large world, so it counts once for every 50 objects in its frame.
  static let detailLimit: Int = 10_000

  private let budget: Int
  private var pool = ValuePool()
  /// The pool index of each frame.
  private var frames: [Int] = []
  /// The layer to drop first comes last.
  private var layers: [Layer] = [
    Layer(field: "yaml", title: Text("YAML", "YAML")),
    Layer(field: "changes", title: Text("changes", "变更")),
    Layer(field: "why", title: Text("why", "why")),
  ]
  /// The titles of the layers that were dropped to meet the budget.
  private var dropped: [Text] = []
  /// Nil once the scenes have been dropped to meet the budget.
  private(set) var changeScenes: PageChangeScenes? = PageChangeScenes()
  private var hasDroppedChangeScenes: Bool = false
  private var listsChanges: Bool = true
  /// The details that have been computed, counted as for `detailLimit`.
  private(set) var detailCount: Int = 0
  private var tracker = DetailsTracker()
  private var sceneCache = SceneCache()
  /// The IDs of the objects with a `changes` text, which must be cleared in the next frame.
  private var changed: [String] = []
  /// The frames in which time passed or the world changed.
  private var moves: [Int] = []
  /// The number of leading frames that have details.
  private var detailedFrames: Int = 0
  /// The number of pool entries to keep. It is set when a frame does not fit and is removed again.
  private var keptEntries: Int?

  /// - Parameter budget: bytes of JSON.
  init(budget: Int) { self.budget = budget }

  var count: Int { frames.count }
  /// True once no more frames fit.
  var isFull: Bool { keptEntries != nil }

  var bytes: Int {
    let pictures: Int = pool.bytes + (frames.count + moves.count) * 8 + (changeScenes?.bytes ?? 0)
    return layers.reduce(pictures) { $0 + $1.pool.bytes + $1.updateBytes }
  }

  mutating func add(_ frame: ViewFrame) {
    guard !isFull else { return }
    let changes: FrameChanges? = listsChanges ? frame.changes : nil
    let snapshot: Snapshot = frame.snapshot
    let earlier: Snapshot? = frame.previousSnapshotOfWorld
    if earlier.map({ $0.timeline.start == snapshot.timeline.start }) != true {
      sceneCache = SceneCache()
    }
    let scenes: Scenes = frame.scenes
    let entryCount = pool.entries.count
    frames.append(pool.add(frame.tree(with: changes, scenes, &sceneCache)))
    addDetails(of: frame, scenes, changes: changes?.new ?? [])
    if let changes {
      changeScenes?.add(
        changes, of: frame, number: frames.count - 1, present: scenes, &sceneCache)
    }
    if bytes > budget, let scenes = changeScenes {
      changeScenes = nil
      hasDroppedChangeScenes = !scenes.isEmpty
    }
    while bytes > budget, let layer = layers.popLast() { dropped.append(layer.title) }
    if layers.isEmpty { moves = [] }
    guard bytes > budget else { return }
    frames.removeLast()
    keptEntries = entryCount
  }

  /// Leaves out all details and visible changes, which often take longer than the replay.
  mutating func omitDetails() {
    layers = []
    listsChanges = false
  }

  private mutating func addDetails(of frame: ViewFrame, _ scenes: Scenes, changes: [VisibleChange])
  {
    let number: Int = frames.count - 1
    guard !layers.isEmpty, detailedFrames == number else { return }
    let snapshot: Snapshot = frame.snapshot
    let earlier: Snapshot? = frame.previousSnapshot
    let origin: Snapshot? = frame.previousSnapshotOfWorld
    let ids: [String] = tracker.advance(
      to: snapshot, from: origin, scenes: scenes, changes: changes)
    let cost: Int = ids.count * max(1, scenes.cardCount / 50)
    guard detailCount + cost <= Self.detailLimit else { return }
    detailCount += cost
    detailedFrames += 1
    if origin.map(snapshot.isUnchanged) != true { moves.append(number) }
    for id in changed { record("", as: "changes", of: id, isDated: false) }
    changed = []
    for id in ids {
      let details: ThingDetails? = tracker.details(of: id, in: snapshot, since: earlier)
      record(details?.yaml, as: "yaml", of: id, isDated: details?.isManifest != true)
      record(details?.changes, as: "changes", of: id, isDated: false)
      record(details?.why, as: "why", of: id, isDated: true)
      if details?.changes.isEmpty == false { changed.append(id) }
    }
  }

  private mutating func record(_ text: String?, as field: String, of id: String, isDated: Bool) {
    guard let index = layers.firstIndex(where: { $0.field == field }) else { return }
    layers[index].record(
      text.map(Value.string) ?? .null, of: id, frame: frames.count - 1, isDated: isDated)
  }

  /// What the page says about the parts that were left out.
  var notices: [Text] {
    var notices: [Text] = []
    if hasDroppedChangeScenes {
      notices.append(
        Text(
          "To keep this page small, it has a picture for each input but not for each change.",
          "为控制页面大小，只保留了每条输入的图示，省略了每个变化的图示。"))
    }
    if !dropped.isEmpty {
      let english = dropped.map(\.english).joined(separator: ", ")
      let chinese = dropped.map(\.chinese).joined(separator: "、")
      notices.append(
        Text(
          "To keep this page small, these object details are left out: \(english).",
          "为控制页面大小，省略了以下对象详情：\(chinese)。"))
    }
    if !layers.isEmpty, detailedFrames < frames.count {
      notices.append(
        Text(
          "This session is too large, so object details are left out from input \(detailedFrames) on.",
          "本次会话规模过大，从第 \(detailedFrames) 条输入起不再包含对象详情。"))
    }
    if isFull {
      notices.append(
        Text(
          "To keep this page small, the picture is left out from input \(frames.count) on.",
          "为控制页面大小，从第 \(frames.count) 条输入起不再包含图示。"))
    }
    return notices
  }

  var tree: Value {
    let details: [Value] = layers.map {
      [
        "field": .string($0.field), "pool": .array($0.pool.entries),
        "updates": Value(numbers: $0.updates),
      ]
    }
    return [
      "pool": .array(Array(pool.entries.prefix(keptEntries ?? .max))),
      "frames": Value(numbers: frames), "details": .array(details),
      "detailedFrames": .int(Int64(detailedFrames)), "moves": Value(numbers: moves),
      "changeScenes": (changeScenes ?? PageChangeScenes()).tree,
    ]
  }
}
