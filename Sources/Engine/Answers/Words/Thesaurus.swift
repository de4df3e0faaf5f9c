/// English and Chinese words that mean the same in an answer about containers and clusters.
package enum Thesaurus {
  /// The concept of the longest entry that starts at an index, with the number of words that it
  /// covers. A concept is named after the first word of its group.
  ///
  /// - Parameter roots: the `root` of each word.
  static func concept(in roots: [String], at index: Int) -> (name: String, length: Int)? {
    entries[roots[index]]?.filter { roots[index...].starts(with: $0.roots) }
      .max { $0.roots.count < $1.roots.count }.map { ($0.name, $0.roots.count) }
  }

  package static func isConcept(_ term: String) -> Bool { names.contains(term) }

  /// True for a concept that can be the subject of a statement.
  static func isThing(_ term: String) -> Bool { nouns.contains(term) && !weak.contains(term) }

  /// Concepts that are too common to tell choices apart.
  static let weak: [String] = ["pod", "keep", "get", "all", "work", "new", "container", "kubectl"]

  private static let table = WordTable("thesaurus.txt")
  private static let groups: [[String]] = ["grammar", "actions", "things"].flatMap { section in
    table[section].map { $0.split(separator: "|").map(String.init) }
  }

  private static let names: Set<String> = Set(groups.map { $0[0] })
  private static let nouns = Set(table["things"].map { String($0.prefix { $0 != "|" }) })

  private static let entries: [String: [(roots: [String], name: String)]] = Dictionary(
    grouping: groups.flatMap { group in group.map { (Phrase($0).words.map(\.root), group[0]) } }
  ) { $0.roots[0] }
}
