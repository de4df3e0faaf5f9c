import Cluster
import Snapshots
import Timeline

/// The cause that `why` last reported, kept so that the next `why` can check whether it is fixed.
package struct ReportedCause: Sendable {
  let root: Reason
  /// What the chain involves, by names that outlive a pod or a container.
  let identities: [SubjectIdentity]
  /// True if investigating `identities` finds the cause directly, without a failed command.
  let showsInState: Bool
  /// The command whose failure it explained.
  let line: EndedLine?
  /// The timeline position and branch at which the cause was reported.
  let position: TimelinePosition
  let branch: Int

  init?(_ answer: Answer, _ investigation: inout Investigation) {
    guard answer.isCause || answer.isUnappliedChange, answer.root.rule != .limitation else {
      return nil
    }
    // Pods that are not rebalanced onto a node need no repair.
    if case .stale(.object("Node", _), _, _) = answer.root.rule { return nil }
    root = answer.root
    identities = investigation.identities(in: answer)
    showsInState = investigation.answers(about: identities).contains { $0.repeats(answer.root) }
    line = answer.line
    position = investigation.snapshot.timeline.position
    branch = investigation.snapshot.timeline.branchIndex
  }
}

extension Answer {
  /// True if the root is about the same setting as `earlier`, even if the wrong value differs now.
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
