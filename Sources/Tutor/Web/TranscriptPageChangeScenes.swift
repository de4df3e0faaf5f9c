import Console
import Tree

/// The scenes at a transcript's visible changes. A change without one still has its sentence.
struct PageChangeScenes {
  /// The most scenes for one input.
  static let inputLimit: Int = 30
  /// The most scenes for a page, which bounds the time that they take. In a large world a scene
  /// counts once for every 50 things in it.
  static let pageLimit: Int = 300

  private var pool = ValuePool()
  /// Triples of a frame's number, a change's index in the frame, and its scenes' index in the pool.
  private var entries: [Int] = []
  private var cost: Int = 0

  var isEmpty: Bool { entries.isEmpty }
  var bytes: Int { pool.bytes + entries.count * 6 }
  var tree: Value { ["pool": .array(pool.entries), "entries": Value(numbers: entries)] }

  /// - Parameter things: the number of things in the frame's scenes.
  mutating func add(
    _ changes: FrameChanges, of frame: ViewFrame, number: Int, things: Int,
    _ cache: inout SceneCache
  ) {
    let end: Console = frame.console
    var previous: Console?
    var (scenes, count): (Int?, Int) = (nil, 0)
    for (index, step) in changes.steps.enumerated() {
      // Changes of one event have the same scenes.
      if scenes == nil || step.change.place != changes.steps[index - 1].change.place {
        guard count < Self.inputLimit, cost + max(1, things / 50) <= Self.pageLimit else { return }
        count += 1
        cost += max(1, things / 50)
        let console: Console = end.moved(to: step.change, after: previous)
        previous = console
        scenes = pool.add(frame.scenes(at: step.change, in: console, &cache))
      }
      if let scenes { entries += [number, index, scenes] }
    }
  }
}
