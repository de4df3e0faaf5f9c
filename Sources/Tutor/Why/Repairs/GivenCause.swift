import Cluster
import Snapshots
import Timeline

/// A cause that `why` has given, kept so that the next `why` can check it again.
package struct GivenCause: Sendable {
  let root: Reason
  /// What the chain involves, by names that outlive a pod or a container.
  let things: [Thing]
  /// True if one of `things` reports the cause by itself, without a failed command.
  let isStanding: Bool
  /// The command whose failure it explained.
  let line: EndedLine?
  let place: TimelinePosition
  let branch: Int

  init?(_ answer: Answer, _ investigation: inout Investigation) {
    guard answer.isCause || answer.isUnappliedChange, answer.root.rule != .limitation else {
      return nil
    }
    // Pods that are not rebalanced onto a node need no repair.
    if case .stale(.object("Node", _), _, _) = answer.root.rule { return nil }
    root = answer.root
    things = investigation.things(in: answer)
    isStanding = investigation.answers(about: things).contains { $0.repeats(answer.root) }
    line = answer.line
    place = investigation.snapshot.timeline.place
    branch = investigation.snapshot.timeline.current
  }
}

extension Answer {
  /// True if the same setting is still wrong, even if it has another value now.
  func repeats(_ earlier: Reason) -> Bool {
    root.severity == earlier.severity && root.rule.isLike(earlier.rule)
  }
}

extension Reason.Rule {
  fileprivate func isLike(_ other: Reason.Rule) -> Bool {
    switch (setting, other.setting) {
    case (.image?, .image?), (.port?, .port?): true
    default: setting == other.setting
    }
  }
}
