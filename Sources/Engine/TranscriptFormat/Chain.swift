import Hashing
import Tree

/// Ties every record of a transcript to all that stands before it.
///
/// A record's digest is the SHA-256 of the digest before it, of the record, and of what appeared on the screen since. So
/// whoever changes, takes out, doubles or swaps anything by hand breaks the chain at that place. Who computes all digests
/// anew does not: against that only a signature helps, with a secret that is not on the learner's machine.
package struct Chain: Hashable, Sendable {
  private(set) var digest: String
  /// The screen output since the last record; the form of the terminal's line ends does not matter.
  private var screen: String = ""

  package init(_ header: CastHeader) { digest = SHA256.hex(of: header.line) }

  package mutating func show(_ text: String) { screen += text.withoutCarriageReturns }

  /// The record with its digest, which is the chain's new end.
  package mutating func seal(_ record: Value) -> Value {
    digest = SHA256.hex(
      of: digest + "\n" + record.json(escapingHTML: false) + "\n"
        + screen)
    screen = ""
    var sealed = record
    sealed["digest"] = .string(digest)
    return sealed
  }

  /// Takes a record out of a file, and gives back what was seen before it; `isWhole` says whether its digest is right.
  mutating func take(_ record: Value) -> (screen: String, isWhole: Bool) {
    let seen = screen
    var bare = record
    bare["digest"] = nil
    let sealed = seal(bare)
    // Later records are checked against the file's digest, so that one change is reported only once.
    digest = record["digest"]?.string ?? ""
    return (seen, sealed["digest"] == record["digest"])
  }
}
