import Lessons
import Transcripts

/// The content that a session runs on: the installed course, or an archived revision of it.
struct Edition {
  enum Material {
    /// A sandbox or an imported quiz, whose transcript holds all that it needs.
    case selfContained
    case lesson(Lesson)
    case practice(Practice)
  }

  let material: Material
  /// The digest of installed content; empty for a revision.
  var digest: String = ""
  /// The archived revision's name; nil for installed content.
  var revision: String?
  /// True if the transcript names this content, rather than content unknown to the course.
  var isExact: Bool = true

  var lesson: Lesson? { if case .lesson(let lesson) = material { lesson } else { nil } }
  var practice: Practice? { if case .practice(let practice) = material { practice } else { nil } }
}

/// Finds and caches the editions of a course.
final class Editions {
  private let classroom: Classroom
  private var index: RevisionIndex?
  private var loaded: [String: Edition] = [:]

  init(_ classroom: Classroom) { self.classroom = classroom }

  func installed(for start: SessionStart) throws -> Edition {
    if let known = loaded[start.subject] { return known }
    let edition: Edition
    if start.kind == "lesson" {
      let lesson = try classroom.lesson(start.lesson)
      edition = Edition(
        material: .lesson(lesson), digest: Content(lesson, in: classroom.files).digest)
    } else {
      let practice = try classroom.practice()
      let content = try PracticeFiles.reading { () throws(LessonProblem) in
        try Content(practice, mode: start.kind)
      }
      edition = Edition(material: .practice(practice), digest: content.digest)
    }
    loaded[start.subject] = edition
    return edition
  }

  /// The editions that may reproduce a transcript, most likely first; never empty.
  func candidates(for start: SessionStart) throws -> [Edition] {
    let content = start.provenance.content
    let installed = Result { try self.installed(for: start) }
    let current = try? installed.get()
    if let current, current.digest == content { return [current] }
    let archived = try revisions().filter { $0.subject == start.subject }.reversed()
    let named = archived.first {
      content.isEmpty
        ? $0.releases.contains(start.provenance.engine) : $0.contents.contains(content)
    }
    var editions: [Edition] = []
    if let named {
      if let current, named.contents.contains(current.digest) { return [current] }
      editions = [try load(named)]
      // Only a digest rules out that the release was used with an edited course.
      if !content.isEmpty { return editions }
    }
    let others = try archived.filter { $0 != named && !$0.contents.contains(current?.digest ?? "") }
      .map(load)
    for var edition in [current].compactMap({ $0 }) + others {
      edition.isExact = false
      editions.append(edition)
    }
    return editions.isEmpty ? [try installed.get()] : editions
  }

  private func revisions() throws -> [RevisionIndex.Item] {
    if index == nil {
      index = try PracticeFiles.reading { () throws(LessonProblem) in
        try RevisionIndex(classroom.files)
      }
    }
    return index?.items ?? []
  }

  private func load(_ item: RevisionIndex.Item) throws -> Edition {
    if let known = loaded[item.path] { return known }
    let material = try PracticeFiles.reading { () throws(LessonProblem) -> Edition.Material in
      let revision = try Revision(path: item.path, in: classroom.files)
      if revision.folder.isEmpty { return .practice(try Practice(revision.files)) }
      return .lesson(try Lesson(folder: revision.folder, in: revision.files))
    }
    let edition = Edition(material: material, revision: item.name)
    loaded[item.path] = edition
    return edition
  }
}

extension SessionStart {
  fileprivate var subject: String { kind == "lesson" ? Content.subject(ofLesson: lesson) : kind }
}
