import Answers
import LessonContent
import Lessons
import Markdown
import PracticeSessions
import Testing

/// Question banks are read and graded as in Moodle (question/format/gift, question/format/aiken and question/type).
@Suite struct ExchangeTests {
  static func bank(_ text: String) throws -> QuestionBank {
    try QuestionBank(text, file: "bank", language: .english)
  }

  static func quiz(_ text: String) throws -> Quiz {
    let practice = try Practice(bank(text).cards)
    return try Quiz(
      practice, asking: practice.questions.map(\.id), seed: 1,
      on: PracticeContext(language: .english))
  }

  static func score(_ text: String, _ answer: String) throws -> Int? {
    var quiz = try quiz(text)
    quiz.type(answer)
    return quiz.results.first?.score
  }

  /// The letters of the options with these texts.
  static func letters(_ text: String, _ wordings: [String]) throws -> [String] {
    let offered = try quiz(text).question.options.map {
      $0[.english].flatMap(\.inlines).map(\.words).joined()
    }
    return wordings.compactMap(offered.firstIndex).map(AnswerReader.letter)
  }

  static let sample: String = ##"""
    // question: 0  name: Switch category
    $CATEGORY: $course$/top/Storage

    ::Claim\: modes::[html]<p>Which <b>mode</b>?</p>{
      =<p>RWO</p>#<p>Yes\: one node</p>
      ~%50%[plain]a\=b \{\} \\ \~ \#
      ~%-25%[plain]%5% off
      ####[markdown]See `kubectl explain`.
    }

    Pick two.{~%50%标签 ~%50%no ~%-100%1.10}

    A volume outlives its container.{TRUE##It does.}

    The agent is the {=%100%kubelet#Yes =%25%*let\*} on each node.

    How many?{#=%100%1.5:0.25#Close enough =%50%1..3 ~#Too far}

    Match.{=a\=b -> x\: y =c -> x\: y = -> spare}
    """##

  @Test func readsWhatMoodleExports() throws {
    let bank = try Self.bank(Self.sample)
    #expect(bank.omissions.isEmpty)
    #expect(bank.cards.map(\.name).prefix(2) == ["Claim: modes", "question-11"])
    #expect(bank.cards.allSatisfy { $0.category == "$course$/top/Storage" })
    #expect(bank.cards[0].feedback == FormattedText("See `kubectl explain`.", .markdown))
    let choices = [
      QuestionCard.Answer(
        FormattedText("<p>RWO</p>", .html), weight: 10_000_000,
        feedback: FormattedText("<p>Yes: one node</p>", .html)),
      QuestionCard.Answer(FormattedText(#"a=b {} \ ~ #"#), weight: 5_000_000),
      QuestionCard.Answer(FormattedText("%5% off"), weight: -2_500_000),
    ]
    #expect(bank.cards[0].content == .choices(choices, isSingle: true))
    #expect(bank.cards[2].content == .trueFalse(true, right: FormattedText("It does.", .moodle)))
    #expect(bank.cards[3].text.plainText == "The agent is the _____ on each node.")
  }

  @Test(arguments: ["\r\n", "\r"]) func lineEndingsDoNotMatter(ending: String) throws {
    let other = "\u{FEFF}" + Self.sample.replacing("\n", with: ending)
    #expect(try Self.bank(other).cards == Self.bank(Self.sample).cards)
  }

  @Test func giftAndYAMLRoundTrip() throws {
    let cards = try Self.bank(Self.sample).cards
    #expect(try Self.bank(GIFT.text(of: cards).text).cards == cards)
    #expect(try Self.bank(Practice.text(of: cards)).cards == cards)
  }

  @Test(arguments: [
    "Only a description.", "Discuss.{}", "Open{=a ~b", "Closed} first{=a}", "One{~a}",
    "None{~a ~b}",
    "Pair{=a -> b}", "Pair{=a -> b =c}", "Number{#many}", "Number{#nan}", "Heavy{=a ~%200%b}",
    "{=a ~b}",
  ])
  func badQuestionIsReportedWithItsLine(question: String) throws {
    let bank = try Self.bank("First{T}\n\n// A comment\n\(question)\n\nLast{F}")
    #expect(bank.cards.map(\.text.source) == ["First", "Last"])
    #expect(bank.omissions.map(\.line) == [4])
  }

  static let typedAnswers: [(String, String, Int?)] = [
    ("Q{=%100%Secret#}", "secret", 1_000), ("Q{etcd}", "ETCD", 1_000), ("Q{f}", "f", 1_000),
    ("Q{=docker ps}", "docker ps", 1_000), ("Q{=docker ps}", "docker images", 0),
    ("Q{=ls | wc -l}", "answer ls | wc -l", 1_000), ("Q{=help}", "help", 1_000),
    ("Q{=*}", "help", nil), ("Q{=<name>}", "<name>", 1_000),
    ("Q{=redis*alpine}", "redis:7-alpine", 1_000), ("Q{=ab*ba}", "aba", 0),
    (#"Q{=a\*}"#, "ab", 0), (#"Q{=a\*}"#, "a*", 1_000),
    ("Q{=%0%pods =pod*}", "pods", 0), ("Q{=pod =%40%po}", "po", 400),
    ("Q{#0.3:0.1}", "0.4", 1_000), ("Q{#0.3:0.1}", "0,2", 1_000), ("Q{#0.3:0.1}", "0.41", 0),
    ("Q{#-5..-1}", "-5", 1_000), ("Q{#-5..-1}", "0", 0), ("Q{#2379}", "2,379", 1_000),
    ("Q{#1000}", "1e3", 1_000), ("Q{#=10 =%50%10:2}", "11", 500), ("Q{#2}", "two", 1_000),
    ("Q{=Job ~%50%Pod ~Node}", "Pod", 500), ("Q{=Job =Pod ~Node}", "Pod", 1_000),
    ("Q{=Job ~%-50%Pod}", "Pod", 0), ("Q{=kubectl top ~kubectl get}", "kubectl top", 1_000),
    ("Q{F}", "f", 1_000), ("Q{F}", "对", 0),
  ]

  @Test(arguments: typedAnswers) func grades(question: String, answer: String, score: Int?) throws {
    #expect(try Self.score(question, answer) == score)
  }

  @Test func severalChoicesAddUp() throws {
    let text = "Q{~%33.33333%one ~%33.33333%two ~%33.33333%six ~%-50%ten}"
    let cases = [
      (["one", "two", "six"], 1_000), (["one", "two"], 666), (["one", "two", "six", "ten"], 500),
      (["one", "ten"], 0),
    ]
    for (chosen, score) in cases {
      #expect(try Self.score(text, Self.letters(text, chosen).joined(separator: " ")) == score)
    }
  }

  @Test(arguments: [2, 12, 40]) func matchesOfAnySize(count: Int) throws {
    let rights = (0..<count).map { "group\(max(1, $0))" }
    let text = "Q{" + rights.enumerated().map { "=item\($0) -> \($1) " }.joined() + "= -> spare}"
    #expect(try Self.quiz(text).question.places.count == count)
    let answer = { (wordings: [String]) in
      try zip(1..., Self.letters(text, wordings)).map { "\($0)\($1)" }.joined(separator: " ")
    }
    #expect(try Self.score(text, answer(rights)) == 1_000)
    #expect(
      try Self.score(text, answer(["spare"] + rights.dropFirst())) == (count - 1) * 1_000 / count)
  }

  @Test(arguments: [
    ("Q{T#Not so.#Just so.}", "true"), ("Q{T#Just so.#Not so.}", "false"),
    ("Q{=pod#Just so. =*#Not so.}", "pod"), ("Q{#=1#Not so. ~#Just so.}", "2"),
    ("Q{=Job#Just so. ~Pod#Not so.}", "Job"), ("Q{=pod#Not so. ####Just so.}", "job"),
  ])
  func showsTheFeedbackOfTheGivenAnswer(question: String, answer: String) throws {
    var quiz = try Self.quiz(question)
    let printed = quiz.type(answer)
    #expect(printed.contains("Just so.") && !printed.contains("Not so."))
  }

  @Test func importedTextIsOnlyDisplayed() throws {
    var quiz = try Self.quiz(
      ##"[markdown]\{\{echo live\}\} <app> &\#27;[2J"## + "\u{1B}[31m\u{9B}"
        + #"\n```run\necho ran\n```{=one ~```\na\:\n  b\: c\n```}"#)
    let printed = quiz.takeSpans().map(\.text).joined()
    #expect(printed.contains("{{echo live}} <app> [2J[31m\n"))
    #expect(printed.contains("    echo ran\n") && !printed.contains("$ echo"))
    #expect(printed.contains("  a:\n       b: c\n"))
  }

  static let markup: [(FormattedText, [Block.Content])] = [
    (
      FormattedText(
        "<p class='a>b'>Is\n  <code>a &lt; b</code>?<br></p><!-- x --><ol><li>A&amp;B</ol>", .html),
      [.paragraph([.text("Is "), .code("a < b"), .text("?")]), .paragraph([.text("1. A&B")])]
    ),
    (FormattedText("<pre>\na:\n\n  b: &#99;</pre>", .html), [.code(["a:", "", "  b: c"])]),
    (FormattedText("<p>a:</p><p>&nbsp; b: c</p>", .html), [.code(["a:", "  b: c"])]),
    (
      FormattedText("Why <pod>?\na:\n  b: c", .moodle),
      [.paragraph([.text("Why <pod>?")]), .code(["a:", "  b: c"])]
    ),
    (FormattedText("<b>&amp;</b>"), [.paragraph([.text("<b>&amp;</b>")])]),
    (
      FormattedText("**Not** *.a *.b x_y_z _____ `<b>`\n\n    a: *b*", .markdown),
      [
        .paragraph([.emphasis("Not"), .text(" *.a *.b x_y_z _____ "), .code("<b>")]),
        .code(["a: *b*"]),
      ]
    ),
  ]

  @Test(arguments: markup) func rendersMarkup(text: FormattedText, blocks: [Block.Content]) {
    #expect(text.blocks.map(\.content) == blocks)
  }

  @Test func readsAiken() throws {
    let bank = try Self.bank(
      """
      What is emptyDir: {}?
      A) <none>
      B) a volume
      ANSWER: B) a volume
      Unfinished?
      A. x
      Out of range?
      A. x
      B. y
      ANSWER: C

      哪个是对的？
      A．甲
      B．乙
      答案：A
      """)
    #expect(bank.omissions.map(\.line) == [5, 10])
    #expect(
      Aiken.text(of: bank.cards).text
        == "What is emptyDir: {}?\nA. <none>\nB. a volume\nANSWER: B\n\n哪个是对的？\nA. 甲\nB. 乙\nANSWER: A\n\n"
    )
    #expect(Aiken.text(of: try Self.bank(Self.sample).cards).omissions.count == 5)
  }

  @Test func yamlWithoutGradingIsImportedButNeverRun() throws {
    let bank = try Self.bank(
      """
      format: 1
      lesson: imported
      questions:
        - {id: one, form: word, ask: {plain: Which}, answer: "a*", synonyms: [b]}
        - {id: two, form: number, ask: How many, run: [echo 1], answer: 1}
      """)
    let patterns = [#"a\*"#, "b"].map {
      QuestionCard.Answer(FormattedText($0), weight: QuestionCard.Answer.whole)
    }
    #expect(bank.cards.map(\.content) == [.words(patterns)])
    #expect(bank.omissions.map(\.line) == [5])
  }

  @Test(arguments: [
    "* * * * *", "*/5 * * * *", "-", "> out.txt", "a\n---", "#", "1. x\n2) y", "[a](b) <pod>",
    "[x]: y",
    "#!/bin/sh\necho \\$HOME \\\n  x", "spec:\n  a:\n    b: 1", "| a |\n|---|", "~~~ a ~~~",
  ])
  func aChoiceThatResemblesMarkdownStaysText(_ text: String) {
    #expect(FormattedText(text, .markdown).plainText == text)
  }

  @Test(arguments: [
    (FormattedText("**注意：**这是", .markdown), "注意：这是"),
    (FormattedText("# Title\n\n_a_ \\* `&amp;` &amp;", .markdown), "Title\n\na * &amp; &"),
    (FormattedText("<a href=\"/_x_/\">t</a><pre>*b*\n\n  c</pre>", .markdown), "t\n\n*b*\n\n  c"),
    (FormattedText("*a* <b>c</b>\n```\n<b>\n\n  d\n```", .moodle), "*a* c\n\n<b>\n\n  d"),
  ])
  func markdownAndHTMLMix(_ text: FormattedText, _ expected: String) {
    #expect(text.plainText == expected)
  }

  @Test func ankiRendersCodeAsCode() throws {
    let question = try Self.quiz(#"[markdown]Is `a<b` "x"?\n```\nk\:\n  v\: &\n```{=<none>}"#)
      .question
    let row = AnkiNotes.text(of: [question.note(seed: 1, .english)]).split(separator: "\n").last
    #expect(
      row?.split(separator: "\t").dropFirst() == [
        "<p>Is <code>a&lt;b</code> &quot;x&quot;?</p><pre style='text-align:left'><code>k:<br>  v: &amp;</code></pre>",
        "<p><code>&lt;none&gt;</code></p>", "kubestep imported",
      ])
  }
}
