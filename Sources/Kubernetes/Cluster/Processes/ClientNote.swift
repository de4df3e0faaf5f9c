/// A fact that a client knows about its own work but stores nowhere, such as the flag that set a
/// Helm value. Only explanations use it.
package protocol ClientNote: Sendable {
  /// False if the note matters only for the line that created it.
  var outlivesProcess: Bool { get }
}

extension System {
  /// The notes that outlive their processes, oldest first. A program's output must not depend on them.
  package var clientNotes: [any ClientNote] { world.clientNotes + newNotes }

  /// Records a note once, however often the program is replayed.
  package mutating func leave(note: any ClientNote) {
    var isNew: Bool = false
    _ = tape.perform(at: {
      isNew = true
      return .flag(true)
    })
    if isNew { newNotes.append(note) }
  }
}

extension World {
  private static let mostClientNotes: Int = 64

  mutating func keep(note: any ClientNote, of pid: Int) {
    if processes[pid].role == .typed { processes[pid].lastNote = note }
    if note.outlivesProcess { clientNotes = clientNotes.suffix(Self.mostClientNotes - 1) + [note] }
  }
}
