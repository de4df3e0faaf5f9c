/// Traverses one zip within its limits.
final class ZipContainer: Container {
  private let archive: ZipArchive
  private let location: Location
  private let depth: Int
  private let budget: ArchiveBudget
  /// Moodle and Canvas store a student's files together, so only the latest budget is kept.
  private var student: (name: LMSFileName, budget: ArchiveBudget)?
  private var hasFiles: Bool = false
  private var isFinished: Bool = false

  init(archive: ZipArchive, location: Location, origin: Item.Origin) throws(ReadError) {
    var parent: (depth: Int, budget: ArchiveBudget?) = (0, nil)
    if case .zip(let depth, let budget) = origin { parent = (depth, budget) }
    guard parent.depth < SubmissionLimits.zipNesting else { throw .zipTooDeep }
    self.archive = archive
    self.location = location
    depth = parent.depth + 1
    budget = ArchiveBudget(
      quota: SubmissionLimits.archiveQuotas[parent.depth], parent: parent.budget)
  }

  func next() -> Item? {
    if isFinished { return nil }
    do {
      while let entry = try archive.nextEntry(charging: budget) {
        if entry.isFolder { continue }
        hasFiles = true
        return item(for: entry)
      }
      isFinished = true
      return hasFiles ? nil : .rejected(SkipReason.emptyZip, at: location)
    } catch {
      isFinished = true
      return .unreadable(error, at: location)
    }
  }

  private func item(for entry: ZipEntry) -> Item {
    let child = location.appending(entry.name)
    if child.isMacOSMetadata { return .skipped(SkipReason.macOSMetadata, at: child) }
    if entry.isSymbolicLink { return .skipped(SkipReason.linkInZip, at: child) }
    let components = child.components.dropFirst(location.components.count)
    guard components.count - 1 <= SubmissionLimits.folderDepth else {
      return .unreadable(.folderTooDeep, at: child)
    }
    do {
      let budget = entryBudget(components)
      let stream = try archive.content(of: entry, charging: budget)
      return try .read(stream, at: child, origin: .zip(depth: depth, budget: budget))
    } catch {
      return .unreadable(error, at: child)
    }
  }

  private func entryBudget(_ components: ArraySlice<String>) -> ArchiveBudget {
    guard let name = components.indices.lazy.compactMap({ LMSFileName(components[$0...]) }).first
    else { return budget }
    if let student, student.name == name { return student.budget }
    let studentBudget = ArchiveBudget(quota: SubmissionLimits.studentQuota, parent: budget)
    student = (name, studentBudget)
    return studentBudget
  }
}
