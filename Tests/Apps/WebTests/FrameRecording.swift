import Console
import CourseFormat
import Foundation
import LessonContent
import Lessons
import Testing
import Tree
import Web

/// A session with one frame for each typed line.
struct FrameRecording {
  private(set) var session: any Session
  private(set) var frame: ViewFrame

  init(_ session: any Session) {
    self.session = session
    frame = ViewFrame(session, input: "", previous: nil)
  }

  init(world: String, _ lines: String...) throws {
    self.init(Console(try #require(Worlds.named(world))))
    for line in lines { type(line) }
  }

  /// A lesson of the built-in course.
  init(lesson folder: String) throws {
    self.init(Walkthrough(try Lesson(folder: folder, in: Self.course)))
  }

  static let course = LessonFiles { path in
    let root = (0..<4).reduce(URL(filePath: #filePath)) { url, _ in url.deletingLastPathComponent()
    }
    return try? String(contentsOf: root.appending(path: "lessons/" + path), encoding: .utf8)
  }

  /// Returns the line's output.
  @discardableResult
  mutating func type(_ line: String) -> String {
    session.submit(line)
    running: while true {
      switch session.advance(events: 2_000) {
      case .running, .longWait, .cutOff: continue
      case .finished: break running
      case .wantsFile(let path): session.supply(file: path, nil, problem: "no such file")
      case .wantsEdit: session.supply(edited: nil, problem: "")
      }
    }
    frame = ViewFrame(session, input: line, previous: frame)
    return session.takeText()
  }

  func things(_ scene: String, kind: String? = nil) -> [Value] {
    (frame.tree[scene]?["cards"]?.array ?? []).filter { kind == nil || $0["icon"]?.string == kind }
  }

  func thing(_ id: String, in scene: String = "cluster") -> Value? {
    things(scene).first { $0["id"]?.string == id }
  }

  var requests: [Value] { frame.tree["requests"]?.array ?? [] }

  func detail(_ field: String, of id: String) -> String {
    frame.details(of: id)?[field]?.string ?? "no details"
  }

  /// Ids are unique, every thing has a health, and every reference resolves.
  func expectConsistency(sourceLocation: SourceLocation = #_sourceLocation) {
    let tree = frame.tree
    for scene in ["cluster", "objects"] {
      let things = tree[scene]?["cards"]?.array ?? []
      let ids = Set(things.compactMap { $0["id"]?.string })
      let requests = scene == "cluster" ? tree["requests"]?.array ?? [] : []
      let references = (things + (tree[scene]?["links"]?.array ?? []) + requests).flatMap { item in
        ["parent", "from", "to", "store"].compactMap { item[$0]?.string }
      }
      #expect(ids.count == things.count, sourceLocation: sourceLocation)
      let running: [Value?] = ["Pod", "Node", "Host", "Component", "Container"]
      #expect(
        things.allSatisfy { $0["health"] != nil || !running.contains($0["icon"]) },
        sourceLocation: sourceLocation)
      #expect(references.filter { !ids.contains($0) } == [], sourceLocation: sourceLocation)
    }
  }
}
