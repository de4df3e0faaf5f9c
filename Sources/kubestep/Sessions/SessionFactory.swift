import Cluster
import Console
import Lessons
import Transcripts
import Tree

import protocol Console.Session

/// Begins sessions, for learners and from what a transcript says of its beginning.
///
/// A further kind of session has its case in `make` and nothing else here: from then on it is recorded, resumed, played and
/// graded as the others are.
final class SessionFactory {
  /// The folder of the lessons, where it was named.
  private let folder: String?
  private var opened: Classroom?
  /// A cache of fresh sessions: equal starts give equal values, and a whole class shares one start.
  private var beginnings: [SessionStart: any Session] = [:]

  init(lessons folder: String? = nil) { self.folder = folder }

  /// The course with what has been read of it.
  func classroom() throws -> Classroom {
    if let opened { return opened }
    let classroom = try Classroom(folder)
    opened = classroom
    return classroom
  }

  /// The session that a transcript begins with; `path` names it in messages.
  func session(_ start: SessionStart, _ path: String) throws -> any Session {
    var key = start
    key.learner = ""
    key.engine = ""
    if let known = beginnings[key] { return known }
    let made = try make(start, path)
    if beginnings.count > 100 { beginnings = [:] }
    beginnings[key] = made
    return made
  }

  private func make(_ start: SessionStart, _ path: String) throws -> any Session {
    switch start.kind {
    case "sandbox": return try sandbox(start, path)
    case "lesson":
      let classroom = try classroom()
      return try classroom.begin(
        classroom.lesson(start.setup["lesson"]?.string ?? ""), seed: start.seed,
        start.surroundings, after: Classroom.earlier(in: start.setup))
    case "quiz", "interview", "exam": return try practice(start)
    default:
      throw Leave(
        status: 2,
        message: "kubestep: \(path): there is no session of kind \(start.kind) in this version")
    }
  }

  private func sandbox(_ start: SessionStart, _ path: String) throws -> any Session {
    do throws(WorldFileError) {
      let setup = try WorldSetup(parsing: (start.setup["world"] ?? .null).yaml())
      LargeHeap.prepare(forNodes: setup.nodes.count)
      let isManual = start.setup["manual"]?.bool ?? false
      return Console.sandbox(setup, start.surroundings, isManual: isManual)
    } catch {
      throw Leave(status: 3, message: "kubestep: \(path): the world in it: \(error.message)")
    }
  }
}

extension Console {
  /// The sandbox's prompt, where typing takes time.
  static func sandbox(
    _ setup: WorldSetup, _ surroundings: Surroundings, isManual: Bool
  ) -> Console {
    var console = Console(setup, language: surroundings.language, isManual: isManual)
    if !isManual { console.typingTime = Console.sandboxTypingTime }
    console.isLookingFree = true
    console.surroundings = surroundings
    return console
  }
}
