import Markdown
import Messages

/// A lesson's Markdown text in one language.
///
/// Each step starts with a heading `## id: Title`. Within a step, `### name` starts a named
/// section, which the tutor shows at a pause, after an answer, as a hint or at the end of the step.
package struct LessonText: Sendable {
  package struct StepText: Sendable {
    package let id: String
    package let title: String
    package let line: Int
    /// The text before the first named section.
    package var opening: [Block] = []
    /// The named sections.
    package var parts: [(name: String, line: Int, blocks: [Block])] = []

    package func part(_ name: String) -> [Block]? { parts.first { $0.name == name }?.blocks }
  }

  package let path: String
  /// The path as error messages show it.
  package let location: String
  package let warnings: [LessonProblem]
  package let includedPaths: [String]
  package let imagePaths: [String]
  package private(set) var title = ""
  package private(set) var introduction: [Block] = []
  package private(set) var steps: [StepText] = []

  package func step(_ id: String) -> StepText? { steps.first { $0.id == id } }

  package init(_ path: String, in files: LessonFiles) throws(LessonProblem) {
    self.path = path
    location = files.location(of: path)
    var loader = TextLoader(files)
    let blocks: [Block] = loader.blocks(of: try files.text(path), in: path)
    warnings = loader.warnings
    includedPaths = loader.includedPaths
    imagePaths = loader.imagePaths
    var problems: [LessonProblem] = loader.errors
    for block in blocks {
      do throws(LessonProblem) {
        switch block.content {
        case .heading(1, _, let text?) where steps.isEmpty || title.isEmpty: title = text
        case .heading(2, _, let text?): try begin(text, block.line)
        case .heading(3, _, let text?) where Self.namesPart(text): try beginPart(text, block.line)
        default: add(block)
        }
      } catch {
        problems.append(error)
      }
    }
    if title.isEmpty {
      problems.append(LessonProblem(location, 1, "the file must start with \"# Title\""))
    }
    for problem in problems { try files.report(problem) }
  }

  /// True if a level-3 heading starts a named section. A misspelled name counts too, because the
  /// section would otherwise be shown as ordinary text and give the answer away.
  private static func namesPart(_ heading: String) -> Bool {
    let names: [String] = [
      "explain", "solved", "right", "wrong", "hint", "skipped", "pause", "seen",
    ]
    let word = String(heading.prefix { $0 != " " })
    guard word.first?.isLowercase == true else {
      return names.prefix(2).contains(heading.lowercased())
    }
    return names.contains(word) || word == "explanation"
      || Spelling.nearest(to: word, among: names) != nil
  }

  /// Starts a step. It does so even if the heading is invalid, so that the step's sections are not
  /// added to the previous step.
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
