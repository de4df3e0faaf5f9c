import Hashing
import Tree

/// A hash chain that links each record of a transcript to everything before it.
///
/// A record's digest is the SHA-256 of the previous digest, the record, and the screen output since
/// the previous record. Editing, removing, duplicating or reordering anything by hand breaks the
/// chain at that line. The chain does not stop someone who recomputes every digest. That would take
/// a signature with a secret that is not on the learner's machine.
package struct HashChain: Hashable, Sendable {
  private(set) var digest: String
  /// The screen output since the last record, without carriage returns.
  private var screen: String = ""

  package init(_ header: CastHeader) { digest = SHA256.hex(of: header.line) }

  /// Adds screen output, which the next record's digest covers.
  package mutating func show(_ text: String) { screen += text.withoutCarriageReturns }

  /// Appends a record to the chain, and returns it with its `digest` field.
  package mutating func seal(_ record: Value) -> Value {
    digest = SHA256.hex(
      of: digest + "\n" + record.json(escapingHTML: false) + "\n"
        + screen)
    screen = ""
    var sealed = record
    sealed["digest"] = .string(digest)
    return sealed
  }

  /// Appends a record that was read from a file, and checks its digest.
  ///
  /// - Returns: the screen output since the previous record, and whether the digest is correct.
  mutating func verify(_ record: Value) -> (screen: String, isIntact: Bool) {
    let precedingScreen = screen
    var unsealed = record
    unsealed["digest"] = nil
    let sealed = seal(unsealed)
    // Later records are checked against the file's digest, so that a change is reported only once.
    digest = record["digest"]?.string ?? ""
    return (precedingScreen, sealed["digest"] == record["digest"])
  }
}
