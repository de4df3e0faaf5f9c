/// Finds near copies in a class. Each file is compared with a bounded number of others.
package struct NearCopyIndex: Sendable {
  private struct Entry {
    let student: String
    let work: String
    let profile: InputProfile
  }

  /// The most files that are remembered for one input, and the most that one file is compared with.
  private static let limit: Int = 32

  private var entries: [Entry] = []
  /// For each piece of work and personal input: the number of files that have it, and the first of them.
  private var postings: [[String]: (count: Int, entries: [Int])] = [:]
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

  /// The closest near copy of the file that was added at a position, if there is one.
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
    let closest: [Int] = candidates.filter { shared[$0] ?? 0 >= 2 }
      .sorted { (shared[$1] ?? 0, $0) < (shared[$0] ?? 0, $1) }
    for other in closest.prefix(Self.limit) {
      if let evidence = evidence(that: entry, copies: entries[other]) {
        return (other, evidence)
      }
    }
    return nil
  }

  /// An input means less for each classmate who typed it independently, which is without the rest of
  /// what the two share. A group that copies from one source therefore does not clear its members.
  private func evidence(that one: Entry, copies other: Entry) -> NearCopy? {
    let both: [String] = one.profile.personal.filter(Set(other.profile.personal).contains)
    // Most pairs share too little to be weighed.
    lazy var overlaps: [Int: Int] = both.flatMap { posting(of: $0, in: one.work).entries }
      .reduce(into: [:]) { $0[$1, default: 0] += 1 }
    let rarity: Int = max(3, (sizes[one.work] ?? 0) / 10)
    return NearCopy(one.profile, of: other.profile, sharing: both) { entry, isMistake in
      let (count, files): (Int, [Int]) = posting(of: entry, in: one.work)
      let independent: Int = files.count { overlaps[$0, default: 0] * 5 < both.count * 4 }
      if isMistake { return max(0, 4 - 2 * independent) }
      return count <= rarity && independent < 2 ? 1 : 0
    }
  }

  private func posting(of entry: String, in work: String) -> (count: Int, entries: [Int]) {
    postings[[work, InputProfile.input(of: entry)]] ?? (0, [])
  }
}
