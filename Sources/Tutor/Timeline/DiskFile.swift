import Cluster
import Simulation

/// The result of a program's request for a disk file: its text, a deferred file, or the system's
/// error message in `problem`.
package struct DiskFile: Hashable, Sendable {
  /// The `problem` of a file that `save` did not overwrite. Transcripts store it in every language.
  package static let existingFileProblem: String = "file exists"

  package let path: String
  package var text: String?
  var problem: String = ""
  package var deferred: DeferredFile?

  package init(
    path: String, text: String? = nil, problem: String = "", deferred: DeferredFile? = nil
  ) {
    self.path = path
    self.text = text
    self.problem = problem
    self.deferred = deferred
  }

  package var exists: Bool { text != nil || deferred != nil }
}

extension World {
  package mutating func supply(_ file: DiskFile) {
    supply(file: file.path, file.text, problem: file.problem, deferred: file.deferred)
  }
}
