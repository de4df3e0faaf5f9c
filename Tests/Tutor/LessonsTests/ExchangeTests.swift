import Lessons
import Resources
import Testing

/// Questions go into other programs' files and come back as they were.
@Suite struct ExchangeTests {
  static let cards: [Card] = {
    var selector = Card(
      name: "selector", text: "What does {matchLabels: {app: web}} mean?\nThink of a \\ too.",
      content: .choices(
        [
          Card.Choice(text: "app=web", weight: Card.Choice.whole, feedback: "Yes: = it is"),
          Card.Choice(text: "app~web # not this", weight: 0, feedback: "~ means nothing"),
          Card.Choice(text: "100% {}", weight: 0),
        ], isSingle: true))
    selector.category = "kubestep/selectors"
    selector.feedback = "A map means = for each key."
    let third = Card.Choice.whole / 3
    let several = Card(
      name: "several", text: "Which are Chinese? 哪些是中文？",
      content: .choices(
        [
          Card.Choice(text: "标签", weight: third), Card.Choice(text: "节点", weight: third),
          Card.Choice(text: "容器", weight: third), Card.Choice(text: "label", weight: -third),
        ], isSingle: false))
    return [
      selector, several, Card(name: "truth", text: "A pod moves.", content: .truth(false)),
      Card(
        name: "word", text: "Who starts containers?", content: .words(["kubelet", "the kubelet"])),
      Card(name: "number", text: "How many?", content: .number("-3")),
      Card(
        name: "pairs", text: "Match.",
        content: .pairs([
          Card.Pair(left: "a=b", right: "x: {}"), Card.Pair(left: "c", right: "y"),
          Card.Pair(left: "d", right: "z"),
        ])),
    ]
  }()

  @Test func giftComesBack() {
    let (text, omissions) = GIFT.text(of: Self.cards)
    #expect(omissions.isEmpty)
    #expect(text.contains("~%33.33333%标签"))
    let back = GIFT.cards(in: text)
    #expect(back.omissions.isEmpty)
    // Questions without a category of their own are filed under the last one.
    #expect(back.cards.map(\.content) == Self.cards.map(\.content))
    #expect(back.cards.map(\.text) == Self.cards.map(\.text))
    #expect(back.cards.map(\.feedback) == Self.cards.map(\.feedback))
    #expect(GIFT.text(of: back.cards).text == text)
  }

  @Test func giftOfOthersIsRead() {
    let (cards, omissions) = GIFT.cards(
      in: """
        // A comment
        $CATEGORY: k8s/basics

        ::Q1:: Who decides? {=scheduler#Right ~kubelet#It carries out. ####In the control plane.}

        The port is {#8472:0}.

        ::Q3::[html]A pod has one {~%50%address ~%50%node ~%-100%kernel}

        Tell me about pods. {}

        What is {#1..5}?

        Just a note.
        """)
    #expect(cards.map(\.name) == ["Q1", "question-6", "Q3"])
    #expect(cards[0].category == "k8s/basics")
    #expect(cards[0].feedback == "In the control plane.")
    #expect(cards[1].text == "The port is _____ .")
    #expect(cards[1].content == .number("8472"))
    #expect(omissions.map(\.line) == [10, 12, 14])
  }

  @Test func aikenComesBack() {
    let single = Card(
      name: "question-1", text: "What is a pod?",
      content: .choices(
        [
          Card.Choice(text: "a node", weight: 0),
          Card.Choice(text: "containers", weight: Card.Choice.whole),
        ],
        isSingle: true))
    let (text, omissions) = Aiken.text(of: [single] + Self.cards.dropFirst())
    #expect(text == "What is a pod?\nA. a node\nB. containers\nANSWER: B\n\n")
    #expect(omissions.count == 5)
    #expect(Aiken.cards(in: text).cards == [single])
    let wrong = Aiken.cards(in: "One?\nA. x\nB) y\nANSWER: C\n\nTwo?\nA. x\n")
    #expect(wrong.cards.isEmpty)
    #expect(wrong.omissions.map(\.line) == [4, 6])
  }

  @Test func importedQuestionsAreAsked() throws {
    let practice = try Practice(Self.cards)
    let ids = try #require(practice.choose(count: 10, seed: 1))
    #expect(ids.count == Self.cards.count)
    for question in try practice.questions(ids, seed: 1) {
      let card = question.card(seed: 1, .english)
      var quiz = try Quiz(practice, asking: [question.id], seed: 1, on: Stage(language: .english))
      quiz.type("skip")
      let right = try #require(quiz.results.first?.right)
      quiz = try Quiz(practice, asking: [question.id], seed: 1, on: Stage(language: .english))
      quiz.type("answer " + right)
      #expect(quiz.results.first?.score == 1_000, "\(question.id): \(right)")
      #expect(
        card?.text
          == Self.cards.first { $0.name == question.id }?.text.replacing("\n", with: "\n\n"))
    }
  }

  @Test func ankiHasANoteALine() {
    let text = AnkiNotes.text(of: [
      AnkiNotes.Note(
        guid: "kubestep-a", front: "a <b>\tc\n    $ x  y", back: "1 & 2",
        tags: ["kubestep", "pods"])
    ])
    #expect(text.hasPrefix("#separator:tab\n#html:true\n"))
    #expect(
      text.hasSuffix(
        "kubestep-a\ta &lt;b&gt;    c<br><code>$&nbsp;x&nbsp;&nbsp;y</code>\t1 &amp; 2\tkubestep pods\n"
      ))
  }
}
