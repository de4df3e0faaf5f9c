import AppSupport
import Assignments
import Classroom
import CourseFormat
import DiskReading
import Driver
import Grades
import LessonContent
import Messages
import Scoring
import Tree

/// The term's table of what to reteach, and the pages that it links to.
extension TeacherDesk {
  /// `TeacherReteaching` in `types/teacher.d.ts`.
  func reteaching(_ language: Language) -> Value {
    let valid: [AssignmentFolder.Assignment] = assignments.current().valid
    let status: Value = grading.progress(of: valid, in: language)
    var table = ReteachingTable()
    for assignment in valid {
      for student in grades.students {
        let attempts: [Grade] = student.attempts(at: assignment.file).compactMap {
          grades.cache.result(of: $0, context: assignment.context, withOutline: true)
        }
        table.add(attempts, course: assignment.factory.folder)
      }
    }
    let rows: Value = table.tree { topic in
      let assignment: AssignmentFolder.Assignment? = valid.first {
        $0.factory.folder == topic.course
      }
      let (title, isPresent): (Text, Bool) = topic.link.describe(in: assignment?.factory)
      let keys: [String] = [assignment?.file.id ?? "", topic.link.lesson].map(Self.digest)
      return (
        title, isPresent ? (["lesson", language.rawValue] + keys).joined(separator: "/") : nil
      )
    }
    return ["rows": rows, "grading": status]
  }

  func startLessonPage(_ request: WebRequest) throws {
    let keys: [String] = request.strings("keys")
    guard
      let factory = assignments.current().valid.first(where: {
        Self.digest($0.file.id) == keys.first
      })?.factory,
      let id = try factory.loadedCourse().course.present.map(\.id).first(where: {
        Self.digest($0) == keys.last
      })
    else { throw WebError.notFound }
    try start(request) { [lessons = factory.folder] _ in
      try Self.response(
        page: LessonPage.build(id, lessons: lessons, language: request.language) ?? "")
    }
  }
}
