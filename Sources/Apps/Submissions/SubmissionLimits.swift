/// Limits on untrusted submissions. Sizes count the bytes actually read, not the declared sizes.
package enum SubmissionLimits {
  package struct Quota: Sendable {
    package let entries: Int
    package let inflatedBytes: Int
  }

  package static let transcriptBytes: Int = 64 << 20
  /// Applies to zips held in memory: those inside another zip, and those read from a pipe.
  package static let nestedZipBytes: Int = 256 << 20
  package static let folderDepth: Int = 32

  /// The quota of a zip and everything inside it, outermost level first. Each is a fraction of the
  /// one before, so that a zip bomb cannot exhaust the archive that contains it.
  package static let archiveQuotas: [Quota] = [
    Quota(entries: 200_000, inflatedBytes: 16 << 30),
    Quota(entries: 25_000, inflatedBytes: 1 << 30),
    Quota(entries: 2_500, inflatedBytes: 128 << 20),
  ]
  /// The quota that all of one student's files share in a Moodle or Canvas zip.
  package static let studentQuota = Quota(entries: 10_000, inflatedBytes: 512 << 20)

  package static var zipNesting: Int { archiveQuotas.count }
}
