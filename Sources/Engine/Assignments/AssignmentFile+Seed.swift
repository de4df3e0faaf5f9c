import Hashing
import Tree

/// Derives each student's seed. The grader recomputes it, possibly in a later release, so the
/// derivation is part of the file format and must not change.
extension AssignmentFile {
  /// Normalizes a student ID for comparison: half-width, trimmed and lowercase.
  package static func normalized(learner: String) -> String {
    learner.narrowed.trimmed.lowercased()
  }

  /// The first 48 bits of a SHA-256 of the assignment's ID, the student's ID and the attempt.
  ///
  /// - Parameter attempt: the number that the transcript records, if its attempt has its own seed.
  package func seed(for learner: String, attempt: Int = 1) -> UInt64 {
    let text = id + "\n" + Self.normalized(learner: learner) + (attempt > 1 ? "\n\(attempt)" : "")
    return SHA256.bytes(of: Array(text.utf8)).prefix(6).reduce(0) { $0 << 8 | UInt64($1) }
  }
}
