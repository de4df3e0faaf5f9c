/// Tracks the use of a quota. Every charge also counts against the enclosing budgets.
final class ArchiveBudget {
  private let quota: SubmissionLimits.Quota
  private let parent: ArchiveBudget?
  private var entries: Int = 0
  private var bytes: Int = 0

  init(quota: SubmissionLimits.Quota, parent: ArchiveBudget?) {
    self.quota = quota
    self.parent = parent
  }

  func charge(entries: Int = 0, bytes: Int = 0) throws(ReadError) {
    self.entries += entries
    self.bytes += bytes
    try parent?.charge(entries: entries, bytes: bytes)
    if self.entries > quota.entries { throw .tooManyEntries(limit: quota.entries) }
    if self.bytes > quota.inflatedBytes { throw .tooManyBytes(limit: quota.inflatedBytes) }
  }
}
