import Hashing
import Tree

/// The grader computes a learner's seed again, possibly in a later release, so this is part of the file format.
extension AssignmentFile {
  /// A learner ID without differences of case, width or surrounding spaces.
  package static func normalized(learner: String) -> String {
    learner.narrowed.trimmed.lowercased()
  }

  /// - Parameter attempt: the number that the transcript records, if its attempt has its own seed.
  package func seed(for learner: String, attempt: Int = 1) -> UInt64 {
    let text = id + "\n" + Self.normalized(learner: learner) + (attempt > 1 ? "\n\(attempt)" : "")
    return SHA256.bytes(of: Array(text.utf8)).prefix(6).reduce(0) { $0 << 8 | UInt64($1) }
  }
}
