import Console
import Messages
import Typography

/// The pages of the `docs` command. They are the search examples that have a topic name and the URL
/// of an official page.
package struct DocsLibrary: Sendable {
  package let entries: [SearchEntry]
  private let courses: [Course]
  private let language: Language

  /// - Parameter courses: of two topics with the same name, the earlier course's wins.
  package init(_ courses: [Course], language: Language) {
    self.courses = courses
    self.language = language
    entries = courses.flatMap { SearchSources(course: $0, language: language).examples }
      .filter { !$0.topic.names.isEmpty }
  }

  /// The page on a topic, or the reason that there is none. An empty topic lists them all.
  package func page(on topic: String) -> (text: String?, problem: String) {
    guard !topic.trimmed.isEmpty else { return (listing, "") }
    if let entry = entry(named: topic) { return (page(of: entry), "") }
    let index = SearchIndex(entries, SearchVocabulary(of: courses))
    let matches: [SearchIndex.Match] = index.matches(index.query(topic.narrowed))
    let spelling: String? = Spelling.nearest(
      to: topic.lowercased(), among: entries.flatMap(\.topic.names))
    if spelling == nil || topic.hasHan, let best = matches.first,
      best.score >= CourseSearch.certainScore
    {
      return (page(of: entries[best.index]), "")
    }
    let nearest: [String] =
      spelling.map { [$0] }
      ?? matches.prefix(3).map { entries[$0.index].topic.names[0] }
    let names: String = nearest.joined(separator: ", ")
    let lines: [Text] =
      [
        Text(
          "docs: no topic \(topic); docs alone lists them", "docs：没有主题 \(topic)；只输入 docs 可列出所有主题")
      ]
      + (nearest.isEmpty ? [] : [Text("Nearest topics: \(names)", "最接近的主题：\(names)")])
    return (nil, lines.map { $0[language] }.joined(separator: "\n"))
  }

  /// Ignores case, spaces, hyphens and the ending of a plural.
  package func entry(named name: String) -> SearchEntry? {
    func key(_ name: String) -> String { name.narrowed.lowercased().filter { !" -_".contains($0) } }
    func plurals(_ word: String) -> [String] { [word + "s", word + "es", word.dropLast() + "ies"] }
    let query: String = key(name)
    return entries.first { $0.topic.names.map(key).contains(query) }
      ?? entries.first { entry in
        entry.topic.names.map(key).contains {
          plurals($0).contains(query) || plurals(query).contains($0)
        }
      }
  }

  /// Everything but the example is a comment, so the page is a valid manifest or script.
  package func page(of entry: SearchEntry) -> String {
    let comments: [String] =
      [entry.plainTitle, entry.text.filter { $0 != "`" }].filter { !$0.isEmpty }
      .flatMap { $0.wrapped(width: 76) } + [entry.topic.url]
    let example: [String] =
      entry.code.isEmpty ? entry.commands : entry.code + entry.commands.map { "# " + $0 }
    return (comments.map { "# " + $0 } + example).map { $0 + "\n" }.joined()
  }

  private var listing: String {
    let names: [String] = Set(entries.map { $0.topic.names[0] }).sorted()
    let usage: [String] = TutorCommand.docs.usage[language].split(separator: "\n")
      .flatMap { String($0).wrapped(width: 78) }
    let rows: [String] = names.joined(separator: ", ").wrapped(width: 78, indent: "  ")
    return (usage + [""] + rows).map { $0 + "\n" }.joined()
  }
}
