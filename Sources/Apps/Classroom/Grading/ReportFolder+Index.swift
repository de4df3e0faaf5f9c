import AppSupport
import Assignments
import Driver
import Grades
import Messages
import Scoring
import Terminal
import Tree
import Web

extension ReportFolder {
  /// Writes the class report, and the pages of the lessons to reteach.
  package func writeIndex(
    of gradebook: Gradebook, _ assignment: AssignmentFile?, in namedClass: NamedClass,
    course: SessionFactory
  )
    throws
  {
    let language: Language = CLIMessages.language
    let classAssignments = ClassAssignments(course: course)
    var report = ClassReport(language: language)
    var table = ReteachingTable()
    var factories: [String?: SessionFactory] = [:]
    try gradebook.read { grade, record in
      report.add(grade)
      if let page = grade.page { keep(page) }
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
    Output.write(localized("Wrote \(indexPath.inOneLine).\n", "已写入 \(indexPath.inOneLine)。\n"))
  }
}
