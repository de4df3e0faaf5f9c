import Answers
import CourseFormat
import LessonContent
import Markdown
import Messages
import Scoring
import Tree

/// Formats interview questions as a list, as JSON or as a Markdown revision sheet.
package struct InterviewSheet {
  private let questions: [InterviewQuestion]
  private let course: Course
  private let language: Language

  package init(_ questions: [InterviewQuestion], course: Course, language: Language) {
    self.questions = questions
    self.course = course
    self.language = language
  }

  /// The questions by lesson, in the order of the course.
  private var sections: [(title: String, questions: [InterviewQuestion])] {
    let taught = course.items.map { item in
      (title: item.title[language], questions: questions.filter { $0.lesson == item.id })
    }
    let others = questions.filter { question in !course.items.contains { $0.id == question.lesson }
    }
    return (taught + [(Text("Other questions", "其他问题")[language], others)])
      .filter { !$0.questions.isEmpty }
  }

  package var list: String {
    sections.map { section in
      section.title + "\n"
        + section.questions.map { "  \($0.ask.plainLine(in: language))  (\($0.id))\n" }.joined()
    }.joined(separator: "\n")
  }

  package var tree: Value { ["questions": .array(questions.map(Self.tree))] }

  private static func tree(_ question: InterviewQuestion) -> Value {
    func both(_ prose: Prose) -> Value {
      [
        "en": .string(prose.markdown(in: .english)),
        "zh-Hans": .string(prose.markdown(in: .chinese)),
      ]
    }
    return [
      "id": .string(question.id),
      "lesson": question.lesson.map(Value.string) ?? .null,
      "study": (question.link.map { [$0] } ?? []).tree,
      "topics": .array(question.topics.map(Value.string)),
      "ask": both(question.ask),
      "answer": both(question.answer),
      "points": .array(question.points.map { both($0.text) }),
      "next": ["ask": both(question.next.ask), "answer": both(question.next.answer)],
      "demonstration": .bool(question.demonstration != nil),
      "followUps": .array(
        question.followUps.enumerated().map { index, followUp -> Value in
          let links: [StudyLink] = (followUp.link ?? question.link).map { [$0] } ?? []
          return [
            "id": .string(question.followUpID(at: index)), "ask": both(followUp.ask),
            "right": both(followUp.right), "wrong": .array(followUp.wrong.map(both)),
            "explain": both(followUp.explanation), "study": links.tree,
          ]
        }),
    ]
  }

  package var markdown: String {
    var parts = ["# " + Text("Interview revision sheet", "面试复习提纲")[language]]
    for section in sections {
      parts.append("## " + section.title)
      for question in section.questions { parts += paragraphs(question) }
    }
    return parts.joined(separator: "\n\n") + "\n"
  }

  private func paragraphs(_ question: InterviewQuestion) -> [String] {
    func line(_ prose: Prose) -> String { prose.markdown(in: language).replacing("\n", with: " ") }
    let followUps: [String] = question.followUps(seed: 1).flatMap { followUp -> [String] in
      let choices: [String] = followUp.choices.enumerated().map {
        "- \(AnswerReader.letter(at: $0.offset))) " + line($0.element)
      }
      let right: String = followUp.rightLetter
      let answer: String = Text("Answer: \(right). ", "答案：\(right)。")[language]
      return [
        Text("**Check yourself:** ", "**自测**：")[language] + followUp.ask.markdown(in: language),
        choices.joined(separator: "\n"),
        (answer + followUp.explanation.markdown(in: language)).trimmed,
      ]
    }
    return [
      "### " + line(question.ask),
      question.answer.markdown(in: language),
      Text("**Key points**", "**要点**")[language],
      question.points.map { "- " + line($0.text) }.joined(separator: "\n"),
    ] + followUps + [
      Text("**Follow-up:** ", "**追问**：")[language] + line(question.next.ask),
      question.next.answer.markdown(in: language),
      Text("Practice: ", "练习：")[language] + "`kubestep interview --id \(question.id)`",
    ]
  }
}

extension Prose {
  func markdown(in language: Language) -> String {
    self[language].map { block in
      let text = block.inlines.map(\.markdown).joined()
      return switch block.content {
      case .paragraph, .question: text
      case .heading, .summary: "**\(text)**"
      case .rule, .include: "---"
      case .image(let image): "![\(image.description)](\(image.path))"
      case .item: "- " + text
      case .numberedItem(let number, _): "\(number). " + text
      case .choice(let letter, _): "\(letter)) " + text
      case .quote: "> " + text
      case .table(let table): table.markdown { $0.map(\.markdown).joined() }.joined(separator: "\n")
      case .code(let lines), .commands(let lines):
        (["```"] + lines + ["```"]).joined(separator: "\n")
      }
    }.joined(separator: "\n\n")
  }
}

extension Inline {
  fileprivate var markdown: String {
    switch self {
    case .code(let text): "`\(text)`"
    case .link(let text, let url): "[\(text)](\(url))"
    case .emphasis(let text): "**\(text)**"
    case .text, .live: words.map { "\\*<".contains($0) ? "\\\($0)" : "\($0)" }.joined()
    }
  }
}
