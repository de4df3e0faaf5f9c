import FoundationEssentials
import Glibc
import Lessons
import Shell

/// Where the course is found: `--lessons`, then `$KUBESTEP_LESSONS`, then beside the binary or above it.
package enum CourseFiles {
  package static func find(_ flag: String?) throws -> LessonFiles {
    let folder = try folder(flag)
    return LessonFiles { path in
      // The course's own files only: neither a path nor a symbolic link leads out of the folder.
      Disk.isInside(folder, path) ? Disk.read(folder + "/" + path).text : nil
    }
  }

  static func folder(_ flag: String?) throws -> String {
    if let flag {
      guard Disk.isFolder(flag) else {
        throw Leave(status: 2, message: "kubestep: \(flag) is no folder of lessons")
      }
      return flag
    }
    if let given = ProcessInfo.processInfo.environment["KUBESTEP_LESSONS"], !given.isEmpty {
      guard Disk.isFolder(given) else {
        throw Leave(
          status: 2, message: "kubestep: KUBESTEP_LESSONS names \(given), which is no folder")
      }
      return given
    }
    var place = Disk.binaryFolder
    for _ in 0..<6 {
      // Beside the program, or where a package of the system puts them.
      for folder in ["/lessons", "/share/kubestep/lessons"]
      where Disk.read(place + folder + "/course.yaml").text != nil { return place + folder }
      place = Disk.folder(of: place)
    }
    throw Leave(
      status: 2,
      message:
        "kubestep: the lessons are not beside the program; name their folder with --lessons or KUBESTEP_LESSONS"
    )
  }

  package static func course(_ files: LessonFiles) throws -> Course {
    do throws(LessonProblem) { return try Course(files) } catch {
      throw Leave(status: 3, message: "kubestep: \(error.description)")
    }
  }

  static func lesson(_ name: String, _ course: Course, _ files: LessonFiles) throws -> Lesson {
    guard let item = course.find(name) else { throw unknown(lesson: name, course) }
    guard item.isPresent else {
      throw Leave(status: 2, message: "kubestep: the lesson \(item.id) is still to come")
    }
    do throws(LessonProblem) { return try course.lesson(item, files) } catch {
      throw Leave(status: 3, message: "kubestep: \(error.description)")
    }
  }

  /// The error for an unknown lesson name; it may be a misspelt command, since `learn` can be left out.
  static func unknown(lesson name: String, _ course: Course) -> Leave {
    let lessons = course.present.map(\.id)
    let commands = Kubestep.configuration.subcommands.compactMap { $0.configuration.commandName }
    let near = Spelling.nearest(to: name, among: lessons + commands)
    let advice = near.map { "did you mean \($0)? There are " } ?? "there are "
    return Leave(
      status: 2,
      message:
        "kubestep: there is no lesson \(name); \(advice)\(lessons.joined(separator: ", "))")
  }

  /// The course and the lesson's folder that a path leads to, whether to the folder or a file in it; nil for other words.
  static func lesson(at path: String) -> (course: String, lesson: String)? {
    guard path.contains("/") || Disk.isFolder(path) || Disk.read(path).text != nil else {
      return nil
    }
    let whole = path.hasPrefix("/") ? path : FileManager.default.currentDirectoryPath + "/" + path
    var parts = whole.split(separator: "/").filter { $0 != "." }.map(String.init)
    while parts.count > 1 {
      let name = parts.removeLast()
      let folder = "/" + parts.joined(separator: "/")
      if Disk.read(folder + "/course.yaml").text != nil { return (folder, name) }
    }
    return nil
  }

  /// The glossary; a course may do without.
  static func glossary(_ files: LessonFiles) throws -> Glossary {
    guard files.has("glossary.yaml") else { return .empty }
    do throws(LessonProblem) { return try Glossary(files) } catch {
      throw Leave(status: 3, message: "kubestep: \(error.description)")
    }
  }
}
