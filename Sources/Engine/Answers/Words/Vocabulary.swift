/// The words that may surround an answer. `Data/vocabulary.txt` holds and describes the lists.
package enum Vocabulary {
  static let table = WordTable("vocabulary.txt")
  static let leading: PhraseList = list("hedges", "leading")
  static let trailing: PhraseList = list("hedges", "trailing")
  static let corrections: PhraseList = list("corrections")
  static let reasons: PhraseList = list("reasons")
  static let rejections: PhraseList = list("rejections")
  static let exclusions: PhraseList = list("exclusions")
  static let contrasts: PhraseList = list("contrasts")
  static let alternatives: PhraseList = list("alternatives")
  static let qualifiers: PhraseList = list("qualifiers")
  package static let questions: PhraseList = list("questions")
  static let grammar: PhraseList = list("grammar")
  static let yes: PhraseList = list("yes")
  static let no: PhraseList = list("no")
  static let zero: PhraseList = list("zero")
  static let counting: PhraseList = list("counting")
  static let units: [PhraseList] = table["units"].map(PhraseList.init)
  static let conjunctions: PhraseList = list("conjunctions")
  static let sequence: PhraseList = list("sequence")
  static let everything: PhraseList = list("everything")

  static func list(_ sections: String...) -> PhraseList {
    PhraseList(sections.flatMap { table[$0] }.joined(separator: "|"))
  }

  static func words(_ section: String) -> [String] { table.words(section, between: "|") }
}
