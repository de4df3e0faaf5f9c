/// Anki's text file: a note a line, with headers that say how it is read.
package enum AnkiNotes {
  package struct Note: Hashable, Sendable {
    /// The same for the same question, so that a later import changes the note and adds none.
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
