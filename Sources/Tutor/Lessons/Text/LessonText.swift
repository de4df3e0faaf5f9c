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
    try self.init(path, text: files.text(path), location: files.location(of: path), log: files.log)
  }

  private init(_ path: String, text: String, location: String, log: ProblemLog?)
    throws(LessonProblem)
  {
    self.path = path
    self.location = location
    var reader = MarkdownReader(text)
    var problems: [LessonProblem] = []
    reading: while true {
      do throws(LessonProblem) {
        switch try reader.next(in: location) {
        case nil: break reading
        case .heading(1, let text, _)?: title = text
        case .heading(2, let text, let line)?: try begin(text, line)
        case .heading(_, let text, let line)?: try beginPart(text, line)
        case .block(let block)?: add(block)
        }
      } catch {
        guard log != nil else { throw error }
        problems.append(error)
      }
    }
    if title.isEmpty {
      problems.append(LessonProblem(location, 1, "the file must start with \"# Title\""))
    }
    for problem in problems {
      guard let log else { throw problem }
      log.add(problem)
    }
  }

  /// Starts a step even if its heading has a problem, so that its sections do not count as the previous step's.
  private mutating func begin(_ text: String, _ line: Int) throws(LessonProblem) {
    let parts = text.split(separator: ":", maxSplits: 1).map(String.init)
    guard parts.count == 2, parts[1].first == " " else {
      let id = String(text.prefix { !" :：".contains($0) })
      steps.append(StepText(id: id, title: text, line: line))
      throw LessonProblem(location, line, "expected a heading like \"## step-id: Title\"")
    }
    let isDuplicate: Bool = step(parts[0]) != nil
    steps.append(StepText(id: parts[0], title: parts[1].trimmed, line: line))
    if isDuplicate { throw LessonProblem(location, line, "duplicate heading for step \(parts[0])") }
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
