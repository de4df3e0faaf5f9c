import Answers
import CourseFormat
import Messages

/// The course's terms and their definitions in both languages (`glossary.yaml`).
package struct Glossary: Sendable {
  package struct Term: Sendable {
    package let id: String
    package let name: Text
    /// Other names to find it by, including incorrect ones that older texts use.
    package let aliases: [String]
    package let meaning: Text
    package let line: Int?
  }

  private let load: @Sendable () -> [Term]

  package var terms: [Term] { load() }

  package static let empty = Glossary { [] }

  /// - Parameter load: called each time that the terms are needed.
  package init(load: @escaping @Sendable () -> [Term]) { self.load = load }

  package init(_ files: LessonFiles) throws(LessonProblem) {
    let root = try DataFile("glossary.yaml", in: files).root.only("format", "terms")
    try root.checkFormat()
    let terms = try root.required("terms").list().mapping { entry throws(LessonProblem) in
      try entry.only("id", "name", "aliases", "meaning")
      return Term(
        id: try entry.required("id").identifier(),
        name: try entry.required("name").bothLanguages(),
        aliases: try entry["aliases"]?.lines() ?? [],
        meaning: try entry.required("meaning").bothLanguages(), line: entry.line)
    }
    load = { terms }
  }

  /// The names of all terms, shown when the learner names no term or an unknown one.
  package func names(in language: Language) -> String {
    terms.map { $0.name[language] }.joined(separator: language == .english ? ", " : "、")
  }

  /// The terms with this name or alias, or else those with a word that starts with it.
  package func find(_ text: String) -> [Term] {
    let exact: [Term] = terms(named: text)
    let word: String = text.lowercased()
    guard exact.isEmpty else { return exact }
    return terms.filter { term in
      (term.names + term.aliases).contains { name in
        word.hasHan
          ? name.lowercased().contains(word)
          : (" " + name.lowercased().replacing("-", with: " ")).contains(" " + word)
      }
    }
  }

  /// The terms with this name, then those with this alias. Case, spaces, hyphens and plurals are ignored.
  package func terms(named text: String) -> [Term] {
    let key = { (name: String) in
      let bytes: [UInt8] = name.utf8.filter { $0 != UInt8(ascii: " ") && $0 != UInt8(ascii: "-") }
      return String(decoding: bytes, as: UTF8.self).lowercased()
    }
    let all: [Term] = terms
    let word: String = key(text.bare)
    let singulars: [String] = [("s", ""), ("es", ""), ("ies", "y")]
      .filter { word.count > 3 && word.hasSuffix($0.0) }
      .map { String(word.dropLast($0.0.count)) + $0.1 }
    for form in [word] + singulars {
      let named: [Term] = all.filter { $0.names.contains { key($0) == form } }
      let aliased: [Term] = all.filter { term in
        term.aliases.contains { key($0) == form } && !named.contains { $0.id == term.id }
      }
      if !named.isEmpty || !aliased.isEmpty { return named + aliased }
    }
    return []
  }
}

extension Glossary.Term {
  /// The name. A Chinese name is followed by the English one, without repeating what is in parentheses.
  package func heading(in language: Language) -> String {
    guard language == .chinese else { return name.english }
    let parts = { (name: String) in name.split { "()（）".contains($0) }.map { String($0).trimmed } }
    let chinese = parts(name[language])
    let english = parts(name.english).filter { part in
      !chinese.contains { $0.lowercased() == part.lowercased() }
    }
    let rest = english + chinese.dropFirst()
    guard let first = chinese.first, !rest.isEmpty else { return name[language] }
    return "\(first)（\(rest.joined(separator: "，"))）"
  }

  /// The ID and the names, whole and split at parentheses.
  var names: [String] {
    let whole: [String] = [name.english, name.chinese]
    let compound: [String] = whole.filter { $0.unicodeScalars.contains { $0 == "(" || $0 == "（" } }
    return [id] + whole + compound.flatMap { $0.split { "()（）".contains($0) }.map(String.init) }
  }
}
