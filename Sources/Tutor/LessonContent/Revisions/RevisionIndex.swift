import CourseFormat
import Tree

/// The list of a course's archived revisions, `revisions/index.yaml`.
///
/// A revision is a saved version of a lesson or a question bank, its `subject`, without the prose.
/// A transcript's content digest leads to the revision that it is graded against.
package struct RevisionIndex: Hashable, Sendable {
  package struct Item: Hashable, Sendable {
    package let subject: String
    package let number: Int
    /// The `Content` digests that map to this revision. They differ only in what a revision omits.
    package var contents: [String] = []
    /// Releases that shipped it. They protect it from `removeDrafts`, and identify it to transcripts without a digest.
    package var releases: [String] = []

    package var name: String { "\(subject).\(number)" }
    package var path: String { "revisions/\(name).json" }
  }

  package static let path: String = "revisions/index.yaml"

  /// Oldest first.
  package private(set) var items: [Item] = []

  /// Reads the index; a course without one has no revisions.
  package init(_ files: LessonFiles) throws(LessonProblem) {
    guard files.has(Self.path) else { return }
    let root = try DataFile(Self.path, in: files).root.only("format", "revisions")
    try root.checkFormat()
    items = try root.required("revisions").list().mapping { entry throws(LessonProblem) in
      try entry.only("subject", "number", "contents", "releases")
      return Item(
        subject: try entry.required("subject").identifier(),
        number: try entry.required("number").integer(in: 1...1_000_000),
        contents: try entry["contents"]?.lines() ?? [],
        releases: try entry["releases"]?.lines() ?? [])
    }
  }

  /// Records the content's digest under its revision, and adds that revision if it is new.
  ///
  /// - Parameter files: the course that holds the archive.
  /// - Returns: the index entry, and the revision if it is new and must be written.
  package mutating func add(
    _ content: Content, release: String?, in files: LessonFiles
  ) throws(LessonProblem) -> (item: Item, newRevision: Revision?) {
    let revision = try Revision(content)
    let digest = content.digest
    let candidates = items.indices.filter { items[$0].subject == content.subject }
    var match = candidates.first { items[$0].contents.contains(digest) }
    for index in candidates where match == nil {
      if try Revision(path: items[index].path, in: files) == revision { match = index }
    }
    let index = match ?? items.count
    if match == nil {
      let number = (candidates.map { items[$0].number }.max() ?? 0) + 1
      items.append(Item(subject: content.subject, number: number))
    }
    if !items[index].contents.contains(digest) { items[index].contents.append(digest) }
    if let release, !items[index].releases.contains(release) {
      items[index].releases.append(release)
    }
    return (items[index], match == nil ? revision : nil)
  }

  /// Removes the other revisions of an item's subject that no release has shipped, and returns them.
  package mutating func removeDrafts(replacedBy item: Item) -> [Item] {
    let drafts: [Item] = items.filter {
      $0.subject == item.subject && $0.number != item.number && $0.releases.isEmpty
    }
    items.removeAll(where: drafts.contains)
    return drafts
  }

  package var text: String {
    let list = { (words: [String]) in Value.array(words.map(Value.string)).json() }
    let rows = items.map { item in
      "  - {subject: \(item.subject), number: \(item.number), releases: \(list(item.releases)), "
        + "contents: \(list(item.contents))}\n"
    }
    return "# Written by `kubestep archive`. Transcripts are graded against these revisions.\n"
      + "format: 1\nrevisions:\n" + rows.joined()
  }
}
