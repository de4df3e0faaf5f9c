import Answers
import CourseFormat

/// The optional `phrases.yaml` of a folder: other ways to give the answers to its questions.
///
/// Revisions do not include it, because a transcript records the interpreted answer for each
/// phrase.
package struct PhraseFile: Sendable {
  package enum Section: String, CaseIterable { case steps, questions, followUps }

  package static let name: String = "phrases.yaml"

  /// Nil if the folder has no such file.
  package private(set) var root: Entry?
  private var entries: [Section: [String: [ListedPhrases]]] = [:]

  package init(folder: String, in files: LessonFiles) throws(LessonProblem) {
    let path: String = folder.isEmpty ? Self.name : folder + "/" + Self.name
    guard files.has(path) else { return }
    // An older lesson may have a manifest or other data with this name.
    let text: String = try files.text(path)
    guard !text.split(separator: "\n").contains(where: { $0.hasPrefix("apiVersion:") }) else {
      return
    }
    let fields: [String] = ["format"] + Section.allCases.map(\.rawValue)
    let root: Entry = try DataFile(path, text: text, in: files).root
    guard fields.contains(where: { root[$0] != nil }) else { return }
    try root.only(fields)
    try root.checkFormat()
    self.root = root
    for section in Section.allCases {
      for (id, question) in try Self.members(of: root[section.rawValue]) {
        entries[section, default: [:]][id] = try Self.members(of: question).mapping {
          answer, list throws(LessonProblem) in
          let items: [Entry] = list.value.array == nil ? [list] : list.items
          return ListedPhrases(
            answer: answer,
            phrases: try items.mapping { item throws(LessonProblem) in try item.word() })
        }
      }
    }
  }

  subscript(section: Section, id: String) -> [ListedPhrases] { entries[section]?[id] ?? [] }

  /// The question IDs in a section, each with its YAML.
  package func questions(in section: Section) -> [(name: String, entry: Entry)] {
    root?[section.rawValue]?.members ?? []
  }

  private static func members(of entry: Entry?) throws(LessonProblem) -> [(
    name: String, entry: Entry
  )] {
    guard let entry else { return [] }
    return try entry.only(entry.members.map(\.name)).members
  }
}
