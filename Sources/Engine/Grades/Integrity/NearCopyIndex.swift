/// An inverted index from personal inputs to files, for finding near copies in a class. Each file
/// is compared with a bounded number of others.
package struct NearCopyIndex: Sendable {
  private struct Entry {
    let student: String
    let work: String
    let profile: InputProfile
  }

  /// The limit on the files that are indexed for one input, and on those that a file is compared
  /// with.
  private static let limit: Int = 32

  private var entries: [Entry] = []
  /// By `[work, input]`: the number of files that have the personal input, and the indexes of the
  /// first `limit` of them.
  private var postings: [[String]: (count: Int, entries: [Int])] = [:]
  /// The number of files for each piece of work.
  private var sizes: [String: Int] = [:]

  package init() {}

  /// Adds the next file. Only files of different students for the same work are compared.
  package mutating func add(_ profile: InputProfile, student: String, work: String) {
    for input in Set(profile.personal.map(InputProfile.input)) {
      var posting: (count: Int, entries: [Int]) = postings[[work, input]] ?? (0, [])
      posting.count += 1
      if posting.entries.count < Self.limit { posting.entries.append(entries.count) }
      postings[[work, input]] = posting
    }
    sizes[work, default: 0] += 1
    entries.append(Entry(student: student, work: work, profile: profile))
  }

  /// The closest near copy of a file, if any. Positions count the calls to `add` from 0.
  package func match(at position: Int) -> (position: Int, evidence: NearCopy)? {
    guard entries.indices.contains(position) else { return nil }
    let entry: Entry = entries[position]
    var candidates: [Int] = []
    var shared: [Int: Int] = [:]
    for other in entry.profile.personal.flatMap({ posting(of: $0, in: entry.work).entries })
    where other != position && (entry.student.isEmpty || entries[other].student != entry.student) {
      if shared[other] == nil { candidates.append(other) }
      shared[other, default: 0] += 1
    }
    // Sort by the number of shared inputs, descending, and then by position.
    let closest: [Int] = candidates.filter { shared[$0] ?? 0 >= 2 }
      .sorted { (shared[$1] ?? 0, $0) < (shared[$0] ?? 0, $1) }
    for other in closest.prefix(Self.limit) {
      if let evidence = evidence(that: entry, copies: entries[other]) {
        return (other, evidence)
      }
    }
    return nil
  }

  /// Compares two files. A shared input weighs less for each classmate who typed it independently,
  /// that is, with less than four fifths of what the two files share. The members of a group that
  /// copied from one source therefore do not excuse each other.
  private func evidence(that suspect: Entry, copies other: Entry) -> NearCopy? {
    let both: [String] = suspect.profile.personal.filter(Set(other.profile.personal).contains)
    // Lazy, because most pairs share too little to be weighed.
    lazy var overlaps: [Int: Int] = both.flatMap { posting(of: $0, in: suspect.work).entries }
      .reduce(into: [:]) { $0[$1, default: 0] += 1 }
    let rarity: Int = max(3, (sizes[suspect.work] ?? 0) / 10)
    return NearCopy(suspect.profile, of: other.profile, sharing: both) { entry, isMistake in
      let (count, files): (Int, [Int]) = posting(of: entry, in: suspect.work)
      let independent: Int = files.count { overlaps[$0, default: 0] * 5 < both.count * 4 }
      if isMistake { return max(0, 4 - 2 * independent) }
      return count <= rarity && independent < 2 ? 1 : 0
    }
  }

  private func posting(of entry: String, in work: String) -> (count: Int, entries: [Int]) {
    postings[[work, InputProfile.input(of: entry)]] ?? (0, [])
  }
}
