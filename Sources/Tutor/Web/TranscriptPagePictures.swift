import Console
import Resources
import Tree

/// The frames of a transcript page and their details, within a size budget.
///
/// When the budget is exceeded, the scenes at visible changes go first, then the details (`why`, then
/// changes, then YAML), and then the frames of later inputs.
struct PagePictures {
  /// One field of the details, as the history of each thing's text.
  private struct Layer {
    let field: String
    let title: Text
    var pool = ValuePool()
    /// Triples of a frame's number, a thing's ID and its new text; the last two index the pool.
    var updates: [Int] = []
    var latest: [String: Int] = [:]
    var updateBytes: Int = 0

    mutating func record(_ text: Value, of id: String, frame: Int) {
      let index = pool.add(text)
      guard latest.updateValue(index, forKey: id) != index else { return }
      let update = [frame, pool.add(.string(id)), index]
      updates += update
      updateBytes += update.reduce(0) { $0 + String($1).utf8.count + 1 }
    }

    /// Empties the text of the things that have details.
    mutating func clear(_ ids: [String], frame: Int) {
      for id in ids where latest[id].map({ pool.entries[$0].isNull }) == false {
        record("", of: id, frame: frame)
      }
    }
  }

  /// The most details to compute, summed over all frames. It bounds the time that they take.
  /// Each takes longer in a large world, so it counts once for every 50 things in its frame.
  static let detailLimit: Int = 10_000

  private let budget: Int
  private var pool = ValuePool()
  private var frames: [Int] = []
  /// The layer to drop first comes last.
  private var layers: [Layer] = [
    Layer(field: "yaml", title: Text("YAML", "YAML")),
    Layer(field: "changes", title: Text("changes", "变更")),
    Layer(field: "why", title: Text("why", "why")),
  ]
  private var dropped: [Text] = []
  /// Nil once they are left out.
  private var changeScenes: PageChangeScenes? = PageChangeScenes()
  private var hasDroppedChangeScenes: Bool = false
  private var listsChanges: Bool = true
  private var detailCount: Int = 0
  private var cache = DetailsCache()
  /// The scenes, time and language of the last frame that has details.
  private var lastState: [Value?] = []
  /// The number of leading frames that have details.
  private var detailedFrames: Int = 0
  /// The number of pool entries that the frames use, if the last frame was taken back.
  private var keptEntries: Int?

  /// - Parameter budget: bytes of JSON.
  init(budget: Int) { self.budget = budget }

  var count: Int { frames.count }
  /// True once no more frames fit.
  var isFull: Bool { keptEntries != nil }

  var bytes: Int {
    let pictures: Int = pool.bytes + frames.count * 8 + (changeScenes?.bytes ?? 0)
    return layers.reduce(pictures) { $0 + $1.pool.bytes + $1.updateBytes }
  }

  mutating func add(_ frame: ViewFrame) {
    guard !isFull else { return }
    let changes: FrameChanges? = listsChanges ? frame.changes : nil
    let tree = frame.tree(with: changes)
    let entryCount = pool.entries.count
    frames.append(pool.add(tree))
    addDetails(of: frame, tree)
    if let changes {
      let things: Int = ["cluster", "objects"].reduce(0) {
        $0 + (tree[$1]?["things"]?.array?.count ?? 0)
      }
      changeScenes?.add(changes, of: frame, number: frames.count - 1, things: things)
    }
    if bytes > budget, let scenes = changeScenes {
      (changeScenes, hasDroppedChangeScenes) = (nil, !scenes.isEmpty)
    }
    while bytes > budget, let layer = layers.popLast() { dropped.append(layer.title) }
    guard bytes > budget else { return }
    frames.removeLast()
    keptEntries = entryCount
  }

  /// Leaves out all details and visible changes, which often take longer than the replay.
  mutating func omitDetails() { (layers, listsChanges) = ([], false) }

  private mutating func addDetails(of frame: ViewFrame, _ tree: Value) {
    guard !layers.isEmpty, detailedFrames == frames.count - 1 else { return }
    var seen: Set<String> = []
    let scenes = [tree["cluster"], tree["objects"], tree["packet"]?["network"]]
    let ids = scenes.flatMap { $0?["things"]?.array ?? [] }
      .compactMap { $0["id"]?.string }.filter { seen.insert($0).inserted }
    let (console, earlier): (Console, Console?) = (frame.console, frame.previousConsole)
    let state: [Value?] = scenes + [tree["time"], tree["language"]]
    if state == lastState, earlier.map(console.isUnchanged) == true {
      // About half of a lesson's inputs leave the world alone, and details are most of the work.
      for index in layers.indices where layers[index].field == "changes" {
        layers[index].clear(ids, frame: detailedFrames)
      }
    } else {
      let cost = ids.count * max(1, ids.count / 50)
      guard detailCount + cost <= Self.detailLimit else { return }
      detailCount += cost
      cache.move(from: earlier, to: console)
      for id in ids {
        let details: Value? = console.details(of: id, since: earlier, &cache)?.tree
        for index in layers.indices {
          let text = details?[layers[index].field] ?? .null
          layers[index].record(text, of: id, frame: detailedFrames)
        }
      }
    }
    lastState = state
    detailedFrames += 1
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
      "detailedFrames": .int(Int64(detailedFrames)),
      "changeScenes": (changeScenes ?? PageChangeScenes()).tree,
    ]
  }
}
