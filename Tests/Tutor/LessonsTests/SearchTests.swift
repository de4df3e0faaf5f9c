import CourseFormat
import LessonContent
import Markdown
import Messages
import Testing

@Suite struct SearchTests {
  /// The search reads lesson texts with a faster reader of its own.
  @Test(arguments: Language.allCases)
  func indexesNoHintOrExplanation(_ language: Language) throws {
    let files: LessonFiles = SmallLesson.course
    let course = try Course(files)
    for item in course.present {
      let text = try LessonText("\(item.folder)/\(language.rawValue).md", in: files)
      let paragraphs = course.searchedParagraphs(of: item, in: language)
      #expect(paragraphs.count > 10)
      for paragraph in paragraphs {
        let step = try #require(text.step(paragraph.step))
        let pauses = step.parts.filter { $0.name.hasPrefix("pause ") || $0.name.hasPrefix("seen ") }
        let visible: [[Inline]] = (step.opening + pauses.flatMap(\.blocks)).map(\.inlines)
        for block in MarkdownDocument(paragraph.text).blocks {
          #expect(visible.contains(block.inlines), "\(item.id): \(paragraph.text)")
        }
      }
    }
  }
}
