import CourseFormat
import Manifest
import Messages
import Scoring
import Tree

/// Reads a course's search entries. The learner may be waiting for the index, so this scans bytes
/// and skips what it can, instead of using the course's decoders.
///
/// A `SearchEntry` is one answer that the tutor's `ask` or `docs` command can show.
struct SearchSources {
  let course: Course
  let language: Language

  private typealias Line = ArraySlice<UInt8>

  private func lines(of path: String) -> [Line]? {
    // Checking the encoding of the built-in files would take as long as indexing them.
    let text: String? =
      course.files.isBuiltIn ? course.files.read(path) : try? course.files.text(path)
    return text.map {
      Array($0.utf8).split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
    }
  }

  private func yaml(at path: String) -> Value? {
    let text: String? =
      course.files.isBuiltIn ? lines(of: path).map(pruned) : try? course.files.text(path)
    return text.flatMap { try? Value(firstYAMLDocumentOf: $0) }
  }

  var glossary: [SearchEntry] {
    (yaml(at: "glossary.yaml")?["terms"]?.array ?? []).compactMap { tree in
      let names: [String] = translations(tree["name"])
      guard let name = names.first, let meaning = translations(tree["meaning"]).first else {
        return nil
      }
      let term = Glossary.Term(
        id: tree["id"]?.string ?? "",
        name: Text(tree["name"]?["en"]?.string ?? name, tree["name"]?["zh-Hans"]?.string ?? name),
        aliases: (tree["aliases"]?.array ?? [tree["aliases"] ?? .null]).compactMap(\.string),
        meaning: Text(meaning, meaning), line: nil)
      return SearchEntry(
        source: .glossary, title: name, phrasings: term.names + term.aliases, text: meaning,
        term: term)
    }
  }

  private func text(_ line: Line) -> String { String(decoding: line, as: UTF8.self) }

  /// Treats a text as Chinese if it has a UTF-8 lead byte of 0xE4 or more, as Han characters do.
  private func isInLanguage(_ text: String) -> Bool {
    text.utf8.contains { $0 >= 0xE4 } == (language == .chinese)
  }

  /// The command examples in `search/examples`. `search/README.md` describes their format.
  var examples: [SearchEntry] {
    (course.present.map(\.id) + ["tutor"]).flatMap { examples(at: "search/examples/\($0).txt") }
  }

  /// Parses a file of examples. A line's first character says what it is:
  /// - `=` starts an entry: the `LESSON/STEP` that teaches it, and its questions, separated by `|`.
  /// - `$` is a command to try, and `>` a tutor command that runs in place of an answer.
  /// - `!` lists other steps whose solutions the entry gives away.
  /// - `@` makes it a `docs` page, with names and a URL. `<` names the page's file, and `&` and `%`
  /// give the world and the setup commands with which `kubestep check` tests it.
  /// - An indented line is code, `#` is a comment, and anything else is the answer's text.
  private func examples(at path: String) -> [SearchEntry] {
    var entries: [SearchEntry] = []
    for (number, line) in zip(1..., lines(of: path) ?? []) where !line.isEmpty {
      let rest: Line = line.dropFirst(2)
      if line.starts(with: "= ".utf8) {
        let fields: [String] = rest.split(separator: UInt8(ascii: "|")).map(text)
        let target: Line = rest.prefix { $0 != UInt8(ascii: "|") }
        entries.append(
          SearchEntry(
            source: text(target) == "tutor" ? .tutor : .example,
            title: fields.dropFirst().first(where: isInLanguage) ?? "",
            phrasings: Array(fields.dropFirst()), link: link(to: target)))
      } else if let last = entries.indices.last {
        switch Unicode.Scalar(line[line.startIndex]) {
        case "#": continue
        case "$": entries[last].commands.append(text(rest))
        case ">": entries[last].action = text(rest)
        case "!":
          entries[last].spoiledSteps += rest.split(separator: UInt8(ascii: " ")).compactMap(link)
        case "@" where line.starts(with: "@ ".utf8):
          let words: [String] = rest.split(separator: UInt8(ascii: " ")).map(text)
          entries[last].topic.names = Array(words.prefix(max(1, words.count - 1)))
          entries[last].topic.url = words.last ?? ""
          entries[last].topic.path = path
          entries[last].topic.line = number
        case "<" where line.starts(with: "< ".utf8): entries[last].topic.file = text(rest)
        case "%" where line.starts(with: "% ".utf8): entries[last].topic.setup.append(text(rest))
        case "&" where line.starts(with: "& ".utf8): entries[last].topic.world = text(rest)
        case " ": entries[last].code.append(text(rest))
        default: if isInLanguage(text(line)) { entries[last].text = text(line) }
        }
      }
    }
    return entries
  }

  /// Parses `LESSON/STEP`.
  private func link(to target: Line) -> StudyLink? {
    let parts: [String] = target.split(separator: UInt8(ascii: "/")).map(text)
    return parts.count == 2 ? StudyLink(lesson: parts[0], step: parts[1]) : nil
  }

  /// `search/phrasings.txt`: other ways to ask the interview questions, by ID.
  var phrasings: [String: [String]] {
    var phrasings: [String: [String]] = [:]
    for line in lines(of: "search/phrasings.txt") ?? [] where !line.starts(with: "#".utf8) {
      let fields: [String] = line.split(separator: UInt8(ascii: "|")).map(text)
      if let id = fields.first { phrasings[id, default: []] += fields.dropFirst() }
    }
    return phrasings
  }

  /// The paragraphs that every learner reads. Hints, questions, and whatever follows an answer or a
  /// solved task are never indexed.
  func steps(of item: CourseItem) -> [SearchEntry] {
    var file: [Line]?
    for language in [language] + Language.allCases where file == nil {
      file = lines(of: "\(item.folder)/\(language.rawValue).md")
    }
    var entries: [SearchEntry] = []
    var step: SearchEntry?
    var paragraph: [UInt8] = []
    var isPublic: Bool = false
    var isCode: Bool = false
    // The extra blank line ends the last paragraph.
    for line in (file ?? []) + [[]] {
      let isFence: Bool = line.starts(with: "```".utf8)
      if isFence { isCode.toggle() }
      let isItem: Bool = line.starts(with: "- ".utf8)
      // `#` starts a heading, `?` a question and `|` a table row.
      let startsAsProse: Bool = line.first.map { !"#?|".utf8.contains($0) } ?? false
      let isText: Bool = !isFence && !isCode && startsAsProse
      if !isText || isItem, !paragraph.isEmpty {
        step?.text = text(paragraph.dropLast())
        if let step, Self.standsAlone(step.text) { entries.append(step) }
        paragraph = []
      }
      if isText {
        if isPublic { paragraph += line.dropFirst(isItem ? 2 : 0) + [UInt8(ascii: "\n")] }
      } else if isCode {
        continue
      } else if line.starts(with: "## ".utf8) {
        let id: Line = line.dropFirst(3).prefix { $0 != UInt8(ascii: ":") }
        let title: String = text(line[id.endIndex...].dropFirst())
        let link = StudyLink(lesson: item.id, step: text(id))
        step = SearchEntry(source: .step, title: title, phrasings: [title], link: link)
        isPublic = true
      } else if line.starts(with: "#".utf8) || line.starts(with: "?".utf8) {
        // After a step's opening, only the texts at a walk's pauses are shown to everyone.
        isPublic = line.starts(with: "### pause ".utf8) || line.starts(with: "### seen ".utf8)
      }
    }
    return entries
  }

  /// False for a question, a lead-in, or text with live values.
  private static func standsAlone(_ text: String) -> Bool {
    !text.utf8.contains(UInt8(ascii: "{"))
      && text.unicodeScalars.last.map("?？:：".unicodeScalars.contains) == false
  }

  /// The questions with their sample answers.
  func interview(of item: CourseItem) -> [SearchEntry] {
    (yaml(at: item.folder + "/interview.yaml")?["questions"]?.array ?? []).flatMap { question in
      let link = StudyLink(
        lesson: question["lesson"]?.string ?? item.id, step: question["step"]?.string)
      // `next` is the question's open-ended follow-up.
      return [question, question["next"] ?? .null].compactMap { part -> SearchEntry? in
        let asked: [String] = translations(part["ask"])
        guard let title = asked.first, let answer = translations(part["answer"]).first else {
          return nil
        }
        let context: String = translations(question["ask"]).first ?? title
        return SearchEntry(
          source: .interview, title: title,
          phrasings: asked, text: answer, link: link, context: context == title ? nil : context,
          id: question["id"]?.string.map { context == title ? $0 : $0 + "/next" })
      }
    }
  }

  private func translations(_ value: Value?) -> [String] {
    value?.string.map { [$0] }
      ?? ([language] + Language.allCases.filter { $0 != language })
      .compactMap { value?[$0.rawValue]?.string }
  }

  /// Drops the YAML blocks that are not searched, which are most of a file.
  private func pruned(_ lines: [Line]) -> String {
    let keys: [[UInt8]] = [
      "points:", "followUps:", "show:", language == .english ? "zh-Hans:" : "en:",
    ]
    .map { (key: String) in Array(key.utf8) }
    var kept: [UInt8] = []
    var droppedIndent: Int = .max
    for line in lines {
      let content: Line = line.drop { $0 == UInt8(ascii: " ") }
      let indent: Int = line.count - content.count
      guard indent <= droppedIndent, !content.isEmpty, !content.starts(with: "#".utf8) else {
        continue
      }
      droppedIndent = keys.contains { content.starts(with: $0) } ? indent : .max
      if droppedIndent == .max { kept += line + [UInt8(ascii: "\n")] }
    }
    return text(kept[...])
  }
}

extension Course {
  /// The text of a lesson that a question can be answered with.
  package func searchedParagraphs(of item: CourseItem, in language: Language)
    -> [(step: String, text: String)]
  {
    SearchSources(course: self, language: language).steps(of: item)
      .map { ($0.link?.step ?? "", $0.text) }
  }

  /// True if the course has its own search examples. Otherwise the built-in course is searched too.
  package var hasExamples: Bool { files.has("search/examples/tutor.txt") }
}
