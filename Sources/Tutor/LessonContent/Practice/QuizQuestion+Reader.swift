import Answers
import Console
import Markdown
import Messages

/// Configures an `AnswerReader`, which interprets an answer in the learner's own words.
extension QuizQuestion {
  /// The reader that interprets typed answers, configured with the author's choices and synonyms.
  package func reader(for question: Question, in language: Language)
    -> AnswerReader
  {
    var reader: AnswerReader = question.reader
    reader.wordings = options.map { $0.inlines(in: language).map(\.words).joined() }
    reader.codeLetters = zip(reader.letters, options).filter {
      $1.inlines(in: language).isCodeExpression
    }.map(\.0)
    reader.prompts = ask.plainTexts
    var right: [String] = []
    if question.form == .word || question.form == .list {
      if case .known(let text) = question.answerSource { right = [text] }
      reader.candidates = question.synonyms + question.wrong + right
    }
    // Imported questions follow Moodle's rules.
    guard question.key == nil else { return reader }
    reader.listed = listed
    reader.subject = AnswerReader.Subject(
      choices: options.map(\.plainTexts), synonyms: synonyms, places: places.map(\.plainTexts),
      explanation: explanation.plainTexts, equivalents: right + question.synonyms)
    return reader
  }
}

extension AnswerReader {
  /// Interprets a line that could be either an answer or a command.
  /// - Parameter verbs: returns true for the name of one of the session's tutor commands.
  package func read(line: String, on console: Console, verbs: (String) -> Bool) -> Reading {
    // The first closure says whether a word is a command, and the second whether it may be a typo.
    read(line: line) { word in
      if verbs(word) || console.has(command: word) { return true }
      // A word that only resembles a program's name can be the answer, or start one.
      if form == .word || form == .list { return word.hasPrefix("./") }
      // A program's name counts as a command, unless it is also a concept or occurs in a choice.
      let terms: [String] = Sentence(word).terms
      return console.knows(command: word) && !terms.allSatisfy(Thesaurus.isConcept)
        && !wordings.contains { Sentence($0).terms.contains(terms) }
    } isMisspelled: {
      !verbs($0) && !console.has(command: $0) && !$0.contains("/")
    }
  }
}

extension Prose {
  /// The words in each language, without styles.
  fileprivate var plainTexts: [String] {
    Language.allCases.map { language in
      self[language].map { $0.inlines.map(\.words).joined() }.joined(separator: "\n")
    }
  }
}
