import Markdown
import Tree

/// Parses Markdown, and loads the images and included scenario texts that it references.
package struct TextLoader {
  private static let imageLimit: Int = 2 << 20
  private static let imageTypes: [String: String] = [
    "png": "png", "jpg": "jpeg", "jpeg": "jpeg", "gif": "gif", "webp": "webp", "svg": "svg+xml",
  ]

  private let files: LessonFiles?
  package private(set) var errors: [LessonProblem] = []
  package private(set) var warnings: [LessonProblem] = []
  private(set) var includedPaths: [String] = []
  private(set) var imagePaths: [String] = []
  /// The remaining size limit for images and included texts, in bytes.
  private var budget: Int = 16 << 20

  package init(_ files: LessonFiles?) { self.files = files }

  /// - Parameter before: the number of lines that precede `text` in its file.
  package mutating func blocks(
    of text: String, in path: String, before: Int = 0, dialect: MarkdownDocument.Dialect = .lesson
  ) -> [Block] {
    let document = MarkdownDocument(text, before: before, dialect: dialect)
    let location: String = files?.location(of: path) ?? path
    errors += document.errors.map { LessonProblem(location, $0.line, $0.message) }
    warnings += document.warnings.map { LessonProblem(location, $0.line, $0.message) }
    return document.blocks.flatMap { block -> [Block] in
      var block: Block = block
      switch block.content {
      case .image(var image):
        if let problem = load(&image, beside: path) {
          warnings.append(LessonProblem(location, block.line, "image \(image.path): \(problem)"))
        }
        block.content = .image(image)
      case .include(let name):
        if let blocks = include(path.sibling(name), in: block.fold) { return blocks }
        errors.append(
          LessonProblem(location, block.line, "\(name) is missing, too large or not text"))
        return []
      default: break
      }
      return [block]
    }
  }

  /// Parses an included file; nil if it is unreadable or too large.
  ///
  /// - Parameter fold: the ID of the `<details>` element that contains the inclusion, if any.
  private mutating func include(_ path: String, in fold: Int?) -> [Block]? {
    guard let text = files?.read(path)?.decodingByteOrderMark, text.utf8.count <= budget else {
      return nil
    }
    budget -= text.utf8.count
    includedPaths.append(path)
    // The high bits keep the `<details>` IDs of different files distinct.
    let firstFold: Int = includedPaths.count << 32
    return blocks(of: text.withoutControlCharacters, in: path, dialect: .scenario).map { block in
      var block: Block = block
      block.fold = block.fold.map { firstFold + $0 } ?? fold
      // Only the lesson's own headings start steps and sections.
      if case .heading(let level, let parts, _) = block.content {
        block.content = .heading(level, parts, source: nil)
      }
      return block
    }
  }

  /// Embeds an image as a data URL. Returns an error message if it cannot be shown.
  private mutating func load(_ image: inout MarkdownImage, beside textPath: String) -> String? {
    let name: String = image.path.prefix { $0 != "?" }.replacing("%20", with: " ").description
    guard let type = Self.imageTypes[name.split(separator: ".").last?.lowercased() ?? ""] else {
      return "expected a PNG, JPEG, GIF, WebP or SVG file"
    }
    var path: String = textPath.sibling(name)
    // Katacoda serves a scenario's assets at `SCENARIO/assets/`, whichever folder the text is in.
    if files?.has(path) == false, let start = name.firstRange(of: "assets/") {
      let candidates: [String] = textPath.indices.reversed().filter { textPath[$0] == "/" }.map {
        String(textPath[...$0] + name[start.lowerBound...])
      }
      path = candidates.first { files?.has($0) == true } ?? path
    }
    imagePaths.append(path)
    guard let bytes = files?.read(path)?.bytes else {
      return "not found in the lesson's folder"
    }
    guard bytes.count <= min(budget, Self.imageLimit) else {
      return "an image can have 2 MiB, and all of a text's images 16 MiB"
    }
    budget -= bytes.count
    image.dataURL = "data:image/\(type);base64," + Base64.encoded(bytes)
    return nil
  }
}

extension String {
  /// The path of another file in this path's folder.
  func sibling(_ name: String) -> String {
    lastIndex(of: "/").map { self[...$0] + name } ?? name
  }
}
