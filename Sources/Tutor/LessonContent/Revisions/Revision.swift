import CourseFormat
import Markdown
import Tree

/// The part of some content that grading depends on: worlds, steps, checks and answer choices.
///
/// Prose is left out, so rewording does not make a new revision. The commands that a page runs
/// stay, because learners copy generated names from their output.
///
/// `kubestep archive` stores revisions, so that a transcript can still be replayed and graded after
/// its lesson or question bank has changed.
package struct Revision: Hashable, Sendable {
  /// The lesson's folder; empty for a question bank.
  package let folder: String
  /// Each file by its path: a parsed tree for a definition, a string for any other file.
  private let entries: Fields

  package init(_ content: Content) throws(LessonProblem) {
    folder = content.folder
    var entries = Fields()
    for (path, value) in content.definitions {
      entries[path] = Self.withoutProse(
        Lesson.removing("details", from: Lesson.removing("picture", from: value)))
    }
    // Unlike the digest, a revision needs a course's default that turns DNS off.
    if let path = content.definitions.first?.path, content.files.turnsOffDNS,
      entries[path]?["hostedDNS"] == nil
    {
      entries[path]?["hostedDNS"] = false
    }
    let translations: [LessonText] =
      (folder.isEmpty ? [] : content.files.otherLanguages(in: folder))
      .compactMap { try? LessonText("\(content.folder)/\($0).md", in: content.files) }
    for text in content.texts + translations {
      entries[text.path] = .string(Self.withoutProse(text))
    }
    for path in content.attachments.paths {
      entries[path] = content.files.contents(path).map(Value.string)
    }
    self.entries = entries
  }

  package init(path: String, in files: LessonFiles) throws(LessonProblem) {
    let text = try files.text(path)
    guard let tree = try? Value(json: text), tree["format"]?.int == 1,
      let folder = tree["folder"]?.string, let entries = tree["files"]?.object
    else {
      throw LessonProblem(files.location(of: path), nil, "invalid revision file; expected format 1")
    }
    self.folder = folder
    self.entries = entries
  }

  /// The revision as JSON, one file per line.
  package var text: String {
    let rows = entries.map {
      Value.string($0.key).json() + ": " + $0.value.json(escapingHTML: false)
    }
    return "{\"format\": 1, \"folder\": \(Value.string(folder).json()), \"files\": {\n"
      + rows.joined(separator: ",\n") + "\n}}\n"
  }

  /// The revision as a course folder, for the usual loaders.
  package func files(at location: String) -> LessonFiles {
    var files = LessonFiles(root: location, isStrict: false) { path in
      entries[path].map { $0.string ?? $0.json(escapingHTML: false) }
    }
    files.listFiles(among: entries.names)
    return files
  }

  private static func withoutProse(_ value: Value) -> Value {
    switch value {
    case .array(let items):
      // A goal only labels its checks.
      let plain: [Value] = items.flatMap { $0["goal"] == nil ? [$0] : $0["when"]?.array ?? [$0] }
      return .array(plain.map(withoutProse))
    case .object(let fields) where fields.names == ["en", "zh-Hans"]:
      return .object(Fields(fields.map { ($0.key, .string(commands(in: $0.value.string ?? ""))) }))
    case .object(let fields):
      // A learner may answer with the words of `text` or `followUps`, and `objects` are manifests.
      let kept: Set<String> = ["text", "objects", "followUps"]
      return .object(
        Fields(fields.map { ($0.key, kept.contains($0.key) ? $0.value : withoutProse($0.value)) }))
    default: return value
    }
  }

  private static func withoutProse(_ text: LessonText) -> String {
    var result = "# -\n"
    for step in text.steps {
      result += "## \(step.id): -\n" + step.opening.map(withoutProse).joined()
      for part in step.parts {
        let body = part.blocks.map(withoutProse).joined()
        // A walk with an explanation has one more pause.
        if !body.isEmpty || part.name == "explain" { result += "### \(part.name)\n" + body }
      }
    }
    return result
  }

  private static func commands(in markdown: String) -> String {
    MarkdownDocument(markdown).blocks.map(withoutProse).joined()
  }

  /// Keeps only a block's commands, answer choices and live values (`{{…}}`), as Markdown.
  private static func withoutProse(_ block: Block) -> String {
    switch block.content {
    case .commands(let lines): return "```console\n" + lines.map { "$ \($0)\n" }.joined() + "```\n"
    case .choice(let letter, let parts):
      let words = parts.map { part -> String in
        switch part {
        case .code(let code): "`\(code)`"
        case .live: part.words
        // Text that was escaped must not become markup.
        default:
          MarkdownDocument("? " + part.words).blocks.first?.inlines == [.text(part.words.trimmed)]
            ? part.words : part.words.escapingMarkdown
        }
      }
      return "\(letter). \(words.joined())\n\n"
    default:
      return block.inlines.map { part -> String in
        if case .live = part { part.words + "\n\n" } else { "" }
      }.joined()
    }
  }
}
