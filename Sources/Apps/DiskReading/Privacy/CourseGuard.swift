import AppSupport
import CourseFormat
import LessonContent

/// The files of an assignment's course, which hold its solutions.
package struct CourseGuard {
  private var paths: [String] = []

  init() {}

  package init(_ course: LoadedCourse) {
    guard let root = Disk.realPath(CourseDisk.zipPath(of: course.files.root) ?? course.files.root)
    else { return }
    // A student who works inside the course's folder keeps their own files there.
    let isInside: Bool = Disk.realPath(".")?.isWithin(root) == true
    let own: [String] =
      isInside ? course.course.definitionPaths.map { root + "/" + $0 } : [root, root + ".zip"]
    paths = (own + LastGoodCopies.folders(near: root, Disk.stateFolder)).compactMap(Disk.realPath)
  }

  func covers(_ realPath: String) -> Bool { paths.contains(where: realPath.isWithin) }
}
