import AppSupport
import CourseFormat
import LessonContent

/// The paths of an assignment's course. They hold its solutions, so commands may not read them.
package struct CourseGuard {
  private var paths: [String] = []

  init() {}

  package init(_ course: LoadedCourse) {
    guard let root = Disk.realPath(CourseDisk.zipPath(of: course.files.root) ?? course.files.root)
    else { return }
    // If the student works inside the course's folder, their own files are there too, so protect
    // only the course's definitions.
    let isInside: Bool = Disk.realPath(".")?.isWithin(root) == true
    let coursePaths: [String] =
      isInside ? course.course.definitionPaths.map { root + "/" + $0 } : [root, root + ".zip"]
    paths = (coursePaths + LastGoodCopies.folders(near: root, Disk.stateFolder)).compactMap(
      Disk.realPath)
  }

  func covers(_ realPath: String) -> Bool { paths.contains(where: realPath.isWithin) }
}
