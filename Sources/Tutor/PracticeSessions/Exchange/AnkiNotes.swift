/// Writes Anki's import format: header lines that describe the columns, then one note per line.
package enum AnkiNotes {
  package struct Note: Hashable, Sendable {
    /// A stable ID, so that importing the question again updates its note instead of adding one.
    package var guid: String
    /// The fields are HTML on one line.
    package var front: String
    package var back: String
    package var tags: [String]

    package init(guid: String, front: String, back: String, tags: [String]) {
      self.guid = guid
      self.front = front
      self.back = back
      self.tags = tags
    }
  }

  package static func text(of notes: [Note]) -> String {
    var text = """
      #separator:tab
      #html:true
      #guid column:1
      #deck:kubestep
      #tags column:4
      #columns:Guid\tFront\tBack\tTags

      """
    for note in notes {
      text +=
        [note.guid, note.front, note.back, note.tags.joined(separator: " ")]
        .joined(separator: "\t") + "\n"
    }
    return text
  }
}
