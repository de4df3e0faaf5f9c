import Cluster
import Narration

extension Snapshot {
  /// An event's sentence, with Docker container IDs replaced by their names.
  package func familiarSentence(for entry: JournalEntry) -> String {
    let sentence: String = Narrator.sentence(entry, world, language)
    switch entry.signal.body {
    case .docker, .dockerRequest: break
    default: return sentence
    }
    return world.dockers.flatMap(\.containers).reduce(sentence) { text, container in
      text.replacing(container.id, with: container.name)
        .replacing(container.shortID, with: container.name)
    }
  }
}
