import Pictures
import Simulation
import Tree

/// A frame in a server's history. Its visible changes are computed once, on first use.
package struct NumberedFrame: Sendable {
  /// Unlike the frame's own number, it continues across sessions.
  package let number: Int
  package var frame: ViewFrame
  private let deferredChanges: Deferred<FrameChanges>

  package init(_ frame: ViewFrame, number: Int) {
    self.frame = frame
    self.number = number
    deferredChanges = Deferred { frame.changes }
  }

  var changes: FrameChanges { deferredChanges.value }
  /// The number of listed changes, each of which is a tick on the timeline.
  package var tickCount: Int { changes.steps.count }
  package var summary: Value { numbered(frame.summary) }

  package var tree: Value {
    var cache = SceneCache()
    return numbered(frame.tree(with: changes, frame.scenes, &cache))
  }

  private func numbered(_ value: Value) -> Value {
    var value: Value = value
    value["n"] = .int(Int64(number))
    if frame.number == 0 { value["opening"] = true }
    return value
  }
}
