import AppSupport
import Assignments
import Driver
import Grades
import Messages
import Scoring
import Tree
import Web

extension ReportFolder {
  /// Writes the class report, and the pages of the lessons to reteach. Returns the line that says so.
  package func writeIndex(
    of gradebook: Gradebook, _ assignment: AssignmentFile?, in namedClass: NamedClass,
    course: SessionFactory
  ) throws -> String {
    let language: Language = CLIMessages.language
    let classAssignments = ClassAssignments(course: course)
    var report = ClassReport(language: language, byStudent: assignment != nil)
    var table = ReteachingTable()
    var factories: [String?: SessionFactory] = [:]
    try gradebook.read { grade, record in
      let others: [Grade] =
        grade.isCounted ? record.work.attempts.filter { $0.file != grade.file } : []
      report.add(grade, others: others)
      let shown: [Grade] = grade.isCounted || assignment == nil ? [grade] + others : []
      for page in shown.compactMap(\.page) { keep(page) }
      guard grade.isCounted else { return }
      let state: String? = assignment == nil ? namedClass.stateFolder(containing: grade.file) : nil
      let factory: SessionFactory = classAssignments.factory(of: grade.assignment, near: state)
      factories[factory.folder] = factory
      table.add(record.work.attempts, course: factory.folder)
    }
    var pages: [[String?]: String?] = [:]
    var data: Value = report.tree(
      assignment: assignment?.id, due: assignment?.schedule.deadline?.text)
    data["reteach"] = try table.tree { topic in
      let (title, isPresent): (Text, Bool) = topic.link.describe(in: factories[topic.course])
      let key: [String?] = [topic.course, topic.link.lesson]
      if isPresent, pages[key] == nil {
        pages[key] = .some(
          try LessonPage.build(topic.link.lesson, lessons: topic.course, language: language).map(
            add))
      }
      return (title, pages[key] ?? nil)
    }
    try finish(index: ClassReportPage.html(data, language: language))
    return localized("Wrote \(indexPath.inOneLine).\n", "已写入 \(indexPath.inOneLine)。\n")
  }
}
