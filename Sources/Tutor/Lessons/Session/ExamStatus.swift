import Messages
import Scoring

/// An exam's limits, and its verdict once it is over.
package struct ExamStatus: Sendable {
  /// The time limit.
  package let minutes: Int
  package let passMark: PassMark
  package let seed: UInt64
  /// The total simulated seconds that the clusters have advanced to follow the exam's clock. It
  /// grows with each command that reaches a cluster, and with no other input.
  package let clusterSeconds: Int
  package let verdict: Text?

  package init(minutes: Int, passMark: PassMark, seed: UInt64, clusterSeconds: Int, verdict: Text?)
  {
    self.minutes = minutes
    self.passMark = passMark
    self.seed = seed
    self.clusterSeconds = clusterSeconds
    self.verdict = verdict
  }
}
