import Markdown
import Resources

/// A lesson's text in one language: Markdown with a heading a step (`## id: Title`) and below it, by
/// `### name`, what is said at pauses, after answers, as hints and at the end.
package struct LessonText: Sendable {
  package struct StepText: Sendable {
    package let id: String
    package let title: String
    package let line: Int
    package var opening: [Block] = []
    package var parts: [(name: String, line: Int, blocks: [Block])] = []

    package func part(_ name: String) -> [Block]? { parts.first { $0.name == name }?.blocks }
  }

  package let path: String
  /// The path for messages.
  let location: String
  package private(set) var title = ""
  package private(set) var introduction: [Block] = []
  package private(set) var steps: [StepText] = []

  package func step(_ id: String) -> StepText? { steps.first { $0.id == id } }

  package init(_ path: String, in files: LessonFiles) throws(LessonProblem) {
    try self.init(path, text: files.text(path), location: files.location(of: path))
  }

  package init(_ path: String, text: String, location: String? = nil) throws(LessonProblem) {
    self.path = path
    self.location = location ?? path
    var reader = MarkdownReader(text)
    while let item = try reader.next(in: self.location) {
      switch item {
      case .heading(1, let text, _): title = text
      case .heading(2, let text, let line): try begin(text, line)
      case .heading(_, let text, let line): try beginPart(text, line)
      case .block(let block): add(block)
      }
    }
    guard !title.isEmpty else {
      throw LessonProblem(self.location, 1, "the file must start with \"# Title\"")
    }
  }

  private mutating func begin(_ text: String, _ line: Int) throws(LessonProblem) {
    let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
    guard parts.count == 2, parts[1].first == " " else {
      throw LessonProblem(location, line, "expected a heading like \"## step-id: Title\"")
    }
    guard step(parts[0]) == nil else {
      throw LessonProblem(location, line, "duplicate heading for step \(parts[0])")
    }
    steps.append(StepText(id: parts[0], title: parts[1].trimmed, line: line))
  }

  private mutating func beginPart(_ name: String, _ line: Int) throws(LessonProblem) {
    guard let last = steps.indices.last else {
      throw LessonProblem(location, line, "\"### \(name)\" must follow a step heading")
    }
    guard steps[last].part(name) == nil else {
      throw LessonProblem(location, line, "\(steps[last].id): duplicate section \"### \(name)\"")
    }
    steps[last].parts.append((name, line, []))
  }

  private mutating func add(_ block: Block) {
    guard let last = steps.indices.last else {
      introduction.append(block)
      return
    }
    if let part = steps[last].parts.indices.last {
      steps[last].parts[part].blocks.append(block)
    } else {
      steps[last].opening.append(block)
    }
  }
}

extension MarkdownReader {
  /// The next item; a mistake is reported as one of this file.
  mutating func next(in path: String) throws(LessonProblem) -> Item? {
    do { return try next() } catch { throw LessonProblem(path, error.line, error.message) }
  }
}
