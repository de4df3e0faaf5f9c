import Answers
import Console
import LessonContent
import Messages
import Narration

/// The tutor's reply to a question. The session itself never sees the question.
package struct QuestionReply {
  package var spans: [Span]
  /// A tutor command that answers the question, to run after `spans` are shown.
  package var command: String?
  package var exit: Int32 = 0
  /// The titles that `ask NUMBER` chooses from.
  package var titles: [String] = []
}

/// Implements `ask`, which answers a learner's question from the course. The driver calls it and
/// shows the reply.
///
/// `openReader` is non-nil while the session waits for an answer to its own question, and
/// `helpPolicy.question` is then the wording that a reply must not give away, if any. A plea is a
/// call for help, such as "I'm stuck", and `guidance` repeats what the current step expects.
extension GuidedSession {
  /// The question in an `ask` line; nil if the line is something else.
  package func question(in line: String) -> String? {
    guard driverCommand(in: line)?.command == .ask, isAtShell || !expectsCommands,
      !promptConsole.has(command: "ask")
    else { return nil }
    let text: String = String(line.trimmed.drop { !$0.isWhitespace }).trimmed
    let sentence = SentenceDetector(text, at: promptConsole)
    guard openReader != nil || !expectsCommands, !sentence.hasQuestionMark, Int(text) == nil else {
      return text
    }
    // `ask the API server` may answer the open question.
    if openReader?.form == .choice, reading(line).words != nil { return nil }
    let words: [String] = sentence.phrase.words
    let isAnswer: Bool =
      ["the", "a", "an", "for", "it"].contains(words.first ?? "")
      || !expectsCommands && words.count > 4 && !sentence.isQuestion
    return isAnswer ? nil : text
  }

  /// Answers a question from the course's search index, from the step on the screen, or by running
  /// `why` on a copy of the session. The session's `helpPolicy` keeps solutions out of the reply.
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
    if let verb = tutorVerb(askedFor: line.text) {
      return QuestionReply(spans: spans(in: language) { $0.describe(verb) })
    }
    // Search the course. An entry for a command-line flag takes precedence.
    let search: CourseSearch = load(language)
    let query: SearchIndex.Query = search.index.query(line.text.narrowed)
    let policy: HelpPolicy = helpPolicy
    let flags: [SearchEntry] =
      policy.question == nil ? search.flagEntries(for: line.latinWords, query, language) : []
    let result: CourseSearch.Result =
      flags.isEmpty
      ? search.result(for: query, under: policy) : .found(flags, isCertain: true, link: nil)
    if let reply = replyAboutStep(to: query, found: result, in: search, language) { return reply }
    var reply = QuestionReply(spans: [], exit: 1)
    var isAnswered: Bool = false
    switch result {
    case .found(let entries, let isCertain, let link, let related):
      if isCertain, let action = entries.first?.action { return running(action) }
      isAnswered = isCertain
      reply.exit = 0
      reply.titles = related
      reply.spans = spans(in: language) { page in
        for entry in entries { page.show(entry, isCertain: isCertain) }
        if let link, openReader == nil, policy.question == nil, !policy.closedSteps.contains(link) {
          page.show(link, in: search.course, isInteractive: isInteractive)
        }
        page.offer(titles: related)
      }
    case .withheld:
      reply.spans = spans(in: language) {
        $0.say(.note, policy.question == nil ? Message.solveFirst : .answerFirst)
      }
    case .nothing: reply.spans = spans(in: language) { $0.say(.note, Message.noAnswer) }
    }
    // A question is vague if none of its terms is specific enough to identify a topic.
    let isVague: Bool = query.terms.allSatisfy { search.index.vocabulary.weight(of: $0) < 0.4 }
    // A statement, such as `my pod keeps crashing`, has no question kind but may still ask why.
    let asksWhy: Bool = query.kind == .why || query.kind == nil && query.terms.count > 1
    if asksWhy, policy.question == nil, let why = WhyResult(line, in: self, language),
      query.kind == .why || why.verdict != nil && reply.exit == 0
    {
      // Run `why` itself if the question is about the learner's cluster, or if only `why` has an
      // answer. Otherwise, append its finding to the search result.
      let isAboutCluster: Bool =
        isVague || why.verdict != nil && (!isAnswered || why.isNamed)
      if openReader == nil, query.kind == .why,
        isAboutCluster || reply.exit != 0 && (why.isNamed || why.finding != nil)
      {
        return running(why.command)
      }
      reply.spans += spans(in: language) { $0.show(why) }
      if why.finding != nil {
        isAnswered = true
        reply.exit = 0
      }
    }
    if !isAnswered, isVague || line.isPlea { return QuestionReply(spans: guidance) }
    if openReader != nil { reply.spans += reminder }
    return reply
  }

  /// Answers with the explanation of the question that has just closed; nil if the learner is
  /// asking about something else. Every why-question is taken to be about it, and so is any
  /// statement that the course has no certain answer for. A lookup must also use the step's words.
  private func replyAboutStep(
    to query: SearchIndex.Query, found result: CourseSearch.Result, in search: CourseSearch,
    _ language: Language
  ) -> QuestionReply? {
    var copy: Self = self
    copy.sessionSettings.language = language
    guard let explanation = copy.closedQuestionExplanation else { return nil }
    let stepText: String = (copy.guidance + explanation).map(\.text).joined()
    let stepTerms = Set(search.index.query(stepText).terms)
    let usesStepsWords: Bool = 2 * query.terms.count(where: stepTerms.contains) > query.terms.count
    let isAboutStep: Bool =
      switch query.kind {
      case .why: true
      case .how, .define, .compare: !result.isCertain && usesStepsWords
      case nil: !result.isCertain || usesStepsWords && query.terms.count > 1
      }
    guard isAboutStep else { return nil }
    let diagnosis: [Span] = copy.run("why", readFile: { Console.noDisk($0) })
    let hasCause: Bool = diagnosis.contains { span in
      guard case .endOfPassage(.why(let rows)) = span.source else { return false }
      return rows.contains { $0.role == .cause }
    }
    let fault: [Span] = hasCause ? [Span(.text, "\n")] + diagnosis : []
    return QuestionReply(spans: explanation + fault + (openReader == nil ? [] : reminder))
  }

  private func running(_ command: String) -> QuestionReply {
    QuestionReply(spans: note("(Running `\(command)`.)", "（运行 `\(command)`。）"), command: command)
  }
}

extension Page {
  fileprivate mutating func describe(_ verb: TutorCommand) {
    let summary: Text = verb.summary
    say(
      .text,
      Message("Type `\(verb.name)`: \(summary.english).", "输入 `\(verb.name)`：\(summary.chinese)。"))
  }
}

extension Message {
  fileprivate static let noAnswer = Message(
    "No match in the course. Try other words, or run a command with --help.",
    "课程中没有找到相关内容。可以换个说法，或给命令加上 --help。")
  package static let answerFirst = Message(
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
