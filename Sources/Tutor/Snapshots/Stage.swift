import Cluster
import Narration

/// The background that a web page draws around the subject of a picture.
package struct Stage: Sendable {
  /// The limit on the subjects in `latest`, and in `earlier`.
  package static let subjectLimit: Int = 12

  /// Nil means the nodes and all of the learner's workloads, Services and containers.
  package var subjects: [Framing.Subject]?
  /// What the learner's last command created or broke.
  package var latest: [VisibleChange.Subject] = []
  /// What the learner's earlier commands created or broke.
  package var earlier: [VisibleChange.Subject] = []
  package var goal: GoalTraffic?
  /// True while a task is unsolved. No request is then marked as a success.
  package var hasOpenTask: Bool = false
  /// True while the learner has to find a fault, which the stage must not point out.
  package var hidesCauses: Bool = false
  /// True to draw a `request` subject as a stream of many requests.
  package var streams: Bool = false
  /// The card ID of the Service that the learner has picked for a stream.
  package var service: String?

  package init() {}

  package var hasCustomer: Bool { subjects?.contains { $0.kind == "customer" } == true }
}

/// The requests that a task's checks send, with the verdict of those checks.
package struct GoalTraffic: Sendable {
  package let requests: [RequestTally]
  package let isMet: Bool

  package init(requests: [RequestTally], isMet: Bool) {
    self.requests = requests
    self.isMet = isMet
  }
}
