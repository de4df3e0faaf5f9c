import Cluster
import Console
import LessonContent
import Resources

/// The tutor's reply to a question. The session itself never sees the question.
package struct QuestionReply {
  package var spans: [Span]
  /// A tutor command that answers it, to run after `spans` are shown.
  package var command: String?
  package var exit: Int32 = 0
}

extension GuidedSession {
  package func question(in line: String) -> String? {
    guard driverCommand(in: line)?.command == .ask, isAtShell || !expectsCommands,
      !promptConsole.has(command: "ask")
    else { return nil }
    let text: String = String(line.trimmed.drop { !$0.isWhitespace }).trimmed
    let sentence = SentenceDetector(text, at: promptConsole)
    guard openReader != nil || !expectsCommands, !sentence.hasQuestionMark else { return text }
    // `ask the API server` may answer the open question.
    if openReader?.form == .choice, reading(line).words != nil { return nil }
    let words: [String] = sentence.phrase.words
    let isAnswer: Bool =
      ["the", "a", "an", "for", "it"].contains(words.first ?? "")
      || !expectsCommands && words.count > 4 && !sentence.isQuestion
    return isAnswer ? nil : text
  }

  package func reply(
    toQuestion question: String, isInteractive: Bool,
    search load: (Language) -> CourseSearch
  ) -> QuestionReply {
    let line = SentenceDetector(String(question.prefix(300)), at: promptConsole)
    guard !mode.isRestricted else {
      let refusal: [Span] = spans { $0.say(.note, Text.unavailableInExam("ask")[$0.language]) }
      return QuestionReply(spans: line.isPlea ? guidance : refusal, exit: 1)
    }
    guard !line.text.isEmpty else {
      let usage: [Substring] = TutorCommand.ask.usage[self.language].split(separator: "\n")
      return QuestionReply(spans: spans { for row in usage { $0.say(.text, String(row)) } })
    }
    let language: Language = line.text.hasHan ? .chinese : self.language
    let search: CourseSearch = load(language)
    let query: SearchIndex.Query = search.index.query(line.text.narrowed)
    let spoilers: Spoilers = spoilers(in: language)
    let flags: [SearchEntry] = search.flagEntries(for: line.latinWords, query, language)
    let result: CourseSearch.Result =
      flags.isEmpty || spoilers.isRevealed(byFlagsIn: line.latinWords)
      ? search.result(for: query, avoiding: spoilers) : .found(flags, isCertain: true, link: nil)
    var answer: [Span] = []
    var isAnswered: Bool = false
    if case .found(let entries, let isCertain, let link, let related) = result {
      if isCertain, let action = entries.first?.action { return running(action, after: []) }
      isAnswered = isCertain
      answer = spans(in: language) { page in
        for entry in entries { page.show(entry, isCertain: isCertain) }
        if !related.isEmpty {
          let list: String = related.joined(separator: " · ")
          page.say(.note, Text("You can also ask: \(list)", "也可以问：\(list)")[language])
        }
        guard let link, !spoilers.isQuestionOpen, !spoilers.steps.contains(link) else { return }
        page.show(link, in: search.course, isInteractive: isInteractive)
      }
    }
    let isVague: Bool = query.terms.allSatisfy { search.index.vocabulary.weight(of: $0) < 0.4 }
    if !spoilers.isQuestionOpen, let why = diagnosis(for: line, query) {
      let isMine: Bool = query.cues.contains(.mine)
      let hasFault: Bool = why.answer?.severity == .fault
      // The usual causes come first, unless the learner's own cause is surely the one in question.
      let mayBeUnrelated: Bool = !why.isNamed && (!isMine || why.answer?.explainsCommand == true)
      let showsUsualCauses: Bool = !isVague && (!hasFault || isAnswered && mayBeUnrelated)
      if hasFault || isMine && query.kind == .why || why.isNamed || !isAnswered || exit != 0 {
        return running(why.command, after: showsUsualCauses ? answer : [])
      }
    }
    if !isAnswered, isVague || line.isPlea { return QuestionReply(spans: guidance) }
    let closing: [Span] = openReader == nil ? [] : reminder
    switch result {
    case .found: return QuestionReply(spans: answer + closing)
    case .withheld:
      let reason: Message = spoilers.isQuestionOpen ? .answerFirst : .solveFirst
      let hint: [Span] = freeHint
      let refusal: [Span] = spans(in: language) { $0.say(.note, reason) }
      return QuestionReply(spans: refusal + (hint.isEmpty ? closing : hint), exit: 1)
    case .nothing:
      let apology: [Span] = spans(in: language) { $0.say(.note, Message.noAnswer) }
      return QuestionReply(spans: apology + closing, exit: 1)
    }
  }

  private func running(_ command: String, after answer: [Span]) -> QuestionReply {
    QuestionReply(
      spans: answer + note("(Running \(command).)", "（运行 \(command)。）"), command: command)
  }

  /// The `why` command for a question about the learner's own cluster, and what it finds.
  private func diagnosis(for line: SentenceDetector, _ query: SearchIndex.Query)
    -> (command: String, answer: Answer?, isNamed: Bool)?
  {
    let signs: Int = [SearchVocabulary.Cue.trouble, .mine].count(where: query.cues.contains)
    guard query.kind == .why && signs > 0 || query.kind == nil && signs == 2,
      !query.cues.contains(.general), promptConsole.shellPrompt == nil
    else { return nil }
    let words: [String] = line.latinWords.filter { !$0.hasPrefix("-") }
    let snapshot: Snapshot = console.snapshot
    let names: [String] = words.filter { $0 != "a" }
      .flatMap { name in ["", "deployment/", "pod/", "service/", "node/"].map { $0 + name } }
      .filter { snapshot.subject(named: [$0]) != nil }
    let kinds: [String] = words.map { $0.lowercased() }
      .filter { $0.count > 2 && snapshot.kind($0) != nil }
    let pairs: [String] = zip(words, words.dropFirst())
      .filter { snapshot.subject(named: [$0, $1]) != nil }.map { "\($0) \($1)" }
    if let subject = (pairs + names).first {
      let arguments: [String] = subject.split(separator: " ").map(String.init)
      return ("why " + subject, snapshot.answer(to: arguments), true)
    }
    let answer: Answer? = snapshot.answer(to: [])
    if let kind = kinds.first { return ("why " + kind, answer, false) }
    // A specific question is not about an earlier typo.
    if query.terms.count > 2, let typo = answer?.unknownCommand, !words.contains(typo) {
      return nil
    }
    return ("why", answer, false)
  }
}

extension Message {
  fileprivate static let noAnswer = Message(
    "No match in the course. Try other words, or run a command with --help.",
    "课程中没有找到相关内容。可以换个说法，或给命令加上 --help。")
  fileprivate static let answerFirst = Message(
    "The reply could give away the open question, so ask again after you answer. That didn't count as an attempt.",
    "这可能会透露当前问题的答案，请作答后再问。提问不算作答。")
  fileprivate static let solveFirst = Message(
    "That could give away a solution in this lesson. Type `hint` for a hint, or run a command with --help.",
    "这可能会透露本课的解答。可以输入 `hint` 获取提示，或给命令加上 --help。")
}

extension Text {
  package static func unavailableInExam(_ command: String) -> Text {
    Text(
      "\(command) is a tutor command, so it is not available in an exam.",
      "\(command) 是教程的命令：考试中只有集群本身提供的命令。")
  }
}
