import Cluster
import CourseFormat
import Tree

/// The settings that a lesson or a question bank inherits from `course.yaml`: the Kubernetes
/// release, `hostedDNS` (name resolution without CoreDNS pods) and `guards` (the requirements that
/// all tasks share). `LessonFiles` reads a course's files and carries these settings.
extension LessonFiles {
  /// The default Kubernetes release for worlds.
  var release: Release { releaseName.flatMap(Release.init(named:)) ?? .defaultRelease }

  /// The parsed `course.yaml`. `Course` reports the problems in that file.
  private var courseRoot: Entry? {
    guard standaloneFolders.isEmpty, let text = try? text("course.yaml") else { return nil }
    return try? DataFile("course.yaml", text: text).root
  }

  var turnsOffDNS: Bool { courseRoot?.value["hostedDNS"] == false }

  /// These files with the defaults of a `lesson.yaml` or `practice.yaml`, or else the course's.
  func inheritingDefaults(of root: Entry) throws(LessonProblem) -> LessonFiles {
    var files: LessonFiles = self
    let course: Entry? = courseRoot
    files.releaseName = try (root.release() ?? (try? course?.release()))?.name
    files.hostedDNS = try root["hostedDNS"]?.flag() ?? (course?.value["hostedDNS"] != false)
    files.isGuarded = try root["guards"]?.flag() ?? (course?.value["guards"] == true)
    files.guardsSettings = try root["guardSettings"]?.flag() ?? false
    return files
  }

  /// A `lesson.yaml` or `practice.yaml` with the course's defaults, so that its digest and its revisions include them.
  func withCourseDefaults(_ definition: Value) -> Value {
    var definition: Value = definition
    let course: Entry? = courseRoot
    if definition["kubernetes"]?.isNull ?? true, let release = try? course?.release() {
      definition["kubernetes"] = .string(release.name)
    }
    for flag in ["hostedDNS", "guards"]
    where definition[flag]?.isNull ?? true && course?.value[flag] == true {
      definition[flag] = true
    }
    return definition
  }
}

extension Entry {
  /// The release in this mapping's `kubernetes` field; nil without one.
  func release() throws(LessonProblem) -> Release? {
    guard let field = self["kubernetes"] else { return nil }
    let name: String = try field.word()
    let release = Release(named: name)
    if release == nil {
      try field.report("unsupported release \(name); expected one of \(Release.supportedNames)")
    }
    return release
  }
}
