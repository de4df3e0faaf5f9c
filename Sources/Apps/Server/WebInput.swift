import AppSupport
import Tree

/// An input from the page's prompt. The page resends it until the server acknowledges it.
struct WebInput {
  enum Kind: String {
    case text
    /// Ctrl-C and Ctrl-D at an empty prompt.
    case interrupt, end
  }

  private static let byteLimit: Int = 256 << 10
  private static let lineLimit: Int = 2_000

  /// The idempotency key. The page chooses it, and repeats it in every retry.
  let id: String
  let kind: Kind
  let lines: [String]
  /// The `WebSession.position` at which the learner typed it.
  let position: String
  /// The text saved in an editor that this input opened, or the reply to its question. `editor`
  /// identifies that editor or question.
  let edit: (editor: String, text: String)?

  /// An input that the server generates itself.
  init(id: String, line: String, position: String) {
    self.id = id
    kind = .text
    lines = [line]
    self.position = position
    edit = nil
  }

  init(_ request: WebRequest) throws(WebError) {
    id = try request.string("id")
    guard (1...40).contains(id.utf8.count), id.allSatisfy(\.isHexDigit) else {
      throw .invalid("id must have 1 to 40 hexadecimal digits")
    }
    guard let kind = Kind(rawValue: request.fields["kind"]?.string ?? "text") else {
      throw .invalid("kind must be text, interrupt or end")
    }
    self.kind = kind
    position = try request.string("position")
    let text: String = try request.string("text")
    lines = text.utf8.split(separator: 10, omittingEmptySubsequences: false).map {
      String(decoding: $0.dropLast($0.last == 13 ? 1 : 0), as: UTF8.self)
    }
    guard text.utf8.count <= Self.byteLimit, lines.count <= Self.lineLimit else {
      throw WebError(
        413,
        "An input can have \(Self.byteLimit >> 10) KiB and \(Self.lineLimit) lines. Upload longer text under Files.",
        "一次输入最多 \(Self.byteLimit >> 10) KiB、\(Self.lineLimit) 行。更长的内容请在“文件”中上传。")
    }
    edit = request.fields["editor"]?.string.map { ($0, request.fields["edited"]?.string ?? "") }
  }
}
