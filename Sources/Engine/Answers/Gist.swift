/// The meaningful words of a text, in order and with equivalent words normalized to one spelling.
/// `Data/gist.txt` lists the fillers to drop and the equivalents. Every other word is kept.
package struct Gist {
  /// The words, with `,` between clauses.
  private(set) var tokens: [String] = []

  var words: [String] { tokens.filter { $0 != "," } }

  init(_ text: String) {
    let typed: [String] = Lexicon.tokens(in: text)
    let roots: [String] = typed.map(Self.root)
    var index: Int = 0
    while index < typed.count {
      let entry: Entry? = Self.entries[roots[index]]?.first {
        roots[index...].starts(with: $0.roots)
      }
      let filler: Int = Self.fillers.lengths(in: typed, at: index).max() ?? 0
      let number: (number: String, length: Int)? =
        typed[index] == "once" ? nil : Numeral.leading(typed[index...])
      let length: Int = max(1, entry?.roots.count ?? 0, filler, number?.length ?? 0)
      if Self.isPassive(typed, at: index), hasSubject { tokens.append(Self.passive) }
      if let entry, entry.roots.count == length {
        tokens += entry.words
      } else if filler < length {
        tokens.append(number?.number ?? roots[index])
      }
      index += length
    }
  }

  /// The words as they were typed, without articles and the hedges at either end.
  package static func verbatim(_ text: String) -> [String] {
    var words: [String] = Phrase(text).words.filter { !["a", "an", "the"].contains($0) }
    while !words.isEmpty, let length = hedges.lengths(in: words, at: 0).max(), length < words.count
    {
      words.removeFirst(length)
    }
    while let start = words.indices.dropFirst().first(where: {
      hedges.contains(Array(words[$0...]))
    }) {
      words.removeSubrange(start...)
    }
    return words
  }

  /// True for a word that an answer cannot omit, such as a negation or a number.
  static func isEssential(_ word: String) -> Bool {
    essential.contains(word) || word.first?.isNumber == true
  }

  /// True for a word that an answer may leave out at the start of a wording.
  static func isOptional(_ word: String) -> Bool { optional.contains(word) }

  static let prepositions: Set<String> = words(in: "prepositions")
  static let countQuestions: PhraseList = list("count questions")

  static func list(_ section: String) -> PhraseList {
    PhraseList(table[section].joined(separator: "|"))
  }

  static let table = WordTable("gist.txt")

  // MARK: Voice

  /// A marker token that distinguishes `the kubelet is restarted` from `the kubelet restarts it`.
  private static let passive: String = "(passive)"

  /// True if the clause so far ends with a noun that could also be the actor.
  private var hasSubject: Bool {
    tokens.last { $0 != "not" }.map(Self.actors.contains) ?? false
  }

  private static func isPassive(_ tokens: [String], at index: Int) -> Bool {
    tokens[index] == "被"
      || tokens[index].hasSuffix("ed")
        && tokens[..<index].suffix(2).contains { auxiliaries.contains([$0]) }
  }

  // MARK: Tables

  private typealias Entry = (roots: [String], words: [String])

  private static let hedges: PhraseList = list("hedges")
  private static let fillers = PhraseList(
    (table["hedges"] + table["fillers"]).joined(separator: "|"))
  private static let auxiliaries: PhraseList = list("auxiliaries")
  private static let essential: Set<String> = words(in: "essential")
  private static let optional: Set<String> = words(in: "optional")
  private static let actors: Set<String> = words(in: "actors")

  /// The entries by their first root, longest first.
  private static let entries: [String: [Entry]] = {
    let all: [Entry] = table["equivalents"].flatMap { row -> [Entry] in
      let phrases: [String] = row.split(separator: "|").map(String.init)
      let words: [String] = Phrase(phrases[0]).words.map(root)
      return phrases.map { (Lexicon.tokens(in: $0).map(root), words) }
    }
    return Dictionary(grouping: all.sorted { $0.roots.count > $1.roots.count }) { $0.roots[0] }
  }()

  private static func words(in section: String) -> Set<String> {
    Set(table.words(section).map(root))
  }

  /// A word's root, except that `nothing` and `note` must not become `noth` and `not`.
  private static func root(_ word: String) -> String {
    word.allSatisfy(\.isLetter) && word.root != "not" && word != "nothing" ? word.root : word
  }
}
