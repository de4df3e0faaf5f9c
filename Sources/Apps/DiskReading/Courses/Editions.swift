import AppSupport
import CourseFormat
import LessonContent
import Messages
import Scoring
import TranscriptFormat
import Tree

/// The content that a session runs on: the installed course, or an archived revision of it.
package struct Edition {
  package enum Material {
    /// A sandbox or an imported quiz, whose transcript holds all that it needs.
    case selfContained
    case lesson(Lesson)
    case practice(Practice)
  }

  package let material: Material
  /// The files of installed content.
  package var content: Content?
  /// The digest of installed content; empty for a revision.
  package var digest: String = ""
  /// The archived revision's name; nil for installed content.
  package var revision: String?
  /// True if this is the content that the transcript identifies; false if it is only a guess.
  package var isExact: Bool = true

  package init(
    material: Material, content: Content? = nil, digest: String = "", revision: String? = nil,
    isExact: Bool = true
  ) {
    self.material = material
    self.content = content
    self.digest = digest
    self.revision = revision
    self.isExact = isExact
  }

  package var lesson: Lesson? { if case .lesson(let lesson) = material { lesson } else { nil } }
  package var practice: Practice? {
    if case .practice(let practice) = material { practice } else { nil }
  }
}

/// Finds and caches the editions of a course.
package final class Editions {
  /// A revision and the folder whose archive holds it.
  private typealias Archived = (item: RevisionIndex.Item, files: LessonFiles)

  private let loadedCourse: LoadedCourse
  /// By the root of the folder that holds the archive.
  private var indexes: [String: RevisionIndex] = [:]
  /// By subject, snapshot path or revision location.
  private var loaded: [String: Edition] = [:]

  package init(_ loadedCourse: LoadedCourse) { self.loadedCourse = loadedCourse }

  /// The currently installed content for a session.
  package func installed(for start: SessionStart) throws -> Edition {
    if let known = loaded[start.subject] { return known }
    let edition: Edition
    if start.kind == .lesson {
      guard loadedCourse.course.present.contains(where: { $0.id == start.lesson }) else {
        throw missingCourse(for: start)
      }
      let lesson = try loadedCourse.lesson(start.lesson)
      let content = Content(lesson, in: loadedCourse.files)
      edition = Edition(material: .lesson(lesson), content: content, digest: content.digest)
    } else {
      let practice = try loadedCourse.practice(for: start.kind)
      let content = try PracticeFiles.reading { () throws(LessonProblem) in
        try Content(practice, mode: start.kind)
      }
      edition = Edition(material: .practice(practice), content: content, digest: content.digest)
    }
    loaded[start.subject] = edition
    return edition
  }

  /// The snapshot that a server saved of a transcript's content; nil if there is none, or if that
  /// content is still installed.
  package func saved(for start: SessionStart, _ stateFolder: String) -> Edition? {
    let digest: String = start.provenance.content
    let root: String = loadedCourse.files.root
    guard digest.allSatisfy(\.isHexDigit), digest != (try? installed(for: start))?.digest else {
      return nil
    }
    for folder in LastGoodCopies.folders(near: root, stateFolder) {
      let path: String = "\(folder)/\(digest).json"
      if loaded[path] == nil,
        let course = Disk.read(path).text.flatMap({ CourseSnapshot.course(json: $0, root: root) })
      {
        let languageTag: String? = loadedCourse.files.languageTag
        loaded[path] = try? Editions(course.translated(to: languageTag)).installed(for: start)
      }
      if let edition = loaded[path] { return edition }
    }
    return nil
  }

  /// The editions that may reproduce a transcript, most likely first; never empty.
  package func candidates(for start: SessionStart, _ stateFolder: String) throws -> [Edition] {
    let content = start.provenance.content
    let installed = Result { try self.installed(for: start) }
    let current = try? installed.get()
    if let current, current.digest == content { return [current] }
    if let unfiltered = unfiltered(for: start, installed: current) { return [unfiltered] }
    let archived = try revisions(for: start).reversed()
    // A transcript identifies its content by a digest or, if it is old, only by a release.
    let named = archived.first {
      content.isEmpty
        ? $0.item.releases.contains(start.provenance.engine) : $0.item.contents.contains(content)
    }
    if named == nil, let saved = saved(for: start, stateFolder) { return [saved] }
    var editions: [Edition] = []
    if let named {
      if let current, named.item.contents.contains(current.digest) { return [current] }
      editions = [try load(named)]
      // A digest is conclusive. A release is not, because it may have run an edited course.
      if !content.isEmpty { return editions }
    }
    // The built-in course may have unrelated content under the same ID.
    if loadedCourse.isBuiltIn, start.setup["standalone"] == true { throw missingCourse(for: start) }
    let others = try archived.filter {
      $0.item != named?.item && !$0.item.contents.contains(current?.digest ?? "")
    }
    .map(load)
    for var edition in [current].compactMap({ $0 }) + others {
      edition.isExact = false
      editions.append(edition)
    }
    return editions.isEmpty ? [try installed.get()] : editions
  }

  /// The transcript's content, if that is the installed content with files that `WorldFolderRules`
  /// omits. The worlds of 0.10.0 kept the first group of files, and earlier ones kept all.
  private func unfiltered(for start: SessionStart, installed: Edition?) -> Edition? {
    guard installed?.content?.attachments.omissions.isEmpty != true, !loadedCourse.isBuiltIn else {
      return nil
    }
    for reasons in [[.gitIgnored, .secret], WorldFolder.Omission.Reason.allCases] {
      let key: String = "keeping \(reasons) " + start.subject
      loaded[key] =
        loaded[key] ?? (try? Editions(loadedCourse.keeping(reasons)).installed(for: start))
      if loaded[key]?.digest == start.provenance.content { return loaded[key] }
    }
    return nil
  }

  /// A transcript does not record where its course is, so this error asks the user for the folder.
  private func missingCourse(for start: SessionStart) -> ExitError {
    let content =
      start.kind == .lesson
      ? Text("lesson \(start.lesson)", "课程（\(start.lesson)）") : Text("question bank", "题库")
    let root = loadedCourse.files.root
    let place =
      loadedCourse.isBuiltIn ? Text("the built-in course", "内置课程") : Text(root, " \(root) ")
    return ExitError(
      Text(
        "this transcript's \(content.english) is not from \(place.english); pass --lessons FOLDER with the folder that contains its lesson.yaml or course.yaml",
        "这份记录的\(content.chinese)不在\(place.chinese)中；请用 --lessons 指定其 lesson.yaml 或 course.yaml 所在的目录"
      ))
  }

  /// The revisions in the lesson's own folder and in the course's archive, oldest first.
  private func revisions(for start: SessionStart) throws -> [Archived] {
    let lessonItems = loadedCourse.course.items.filter { $0.id == start.lesson && $0.folder != "." }
    var revisions: [Archived] = []
    let lessonFolders = lessonItems.map { loadedCourse.files.subfolder($0.folder) }
    for files in lessonFolders + [loadedCourse.files] {
      let index =
        try indexes[files.root]
        ?? PracticeFiles.reading { () throws(LessonProblem) in try RevisionIndex(files) }
      indexes[files.root] = index
      revisions += index.items.filter { $0.subject == start.subject }.map { ($0, files) }
    }
    return revisions
  }

  private func load(_ archived: Archived) throws -> Edition {
    let location = archived.files.location(of: archived.item.path)
    if let known = loaded[location] { return known }
    let material = try PracticeFiles.reading { () throws(LessonProblem) -> Edition.Material in
      let revision = try Revision(path: archived.item.path, in: archived.files)
      var files = revision.files(at: location)
      files.languageTag = loadedCourse.files.languageTag
      if revision.folder.isEmpty {
        return .practice(try Practice(files, for: SessionMode(rawValue: archived.item.subject)))
      }
      return .lesson(try Lesson(folder: revision.folder, in: files))
    }
    let edition = Edition(material: material, revision: archived.item.name)
    loaded[location] = edition
    return edition
  }
}

extension SessionStart {
  fileprivate var subject: String {
    kind == .lesson ? Content.subject(ofLesson: lesson) : kind.rawValue
  }
}
