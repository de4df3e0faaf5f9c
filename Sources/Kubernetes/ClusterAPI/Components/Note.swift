import Messages
import Resources

/// A bilingual sentence about a component's decision, which `why` and the journal quote.
///
/// Lessons match the English text with `note` patterns, so its wording must not change.
public struct Note: Hashable, Sendable {
  public let subject: ObjectKey?
  private let content: Content

  private enum Content: Hashable, Sendable {
    case text(Text)
    case action(Text)
    case placed(node: String)
    case silent(node: String)
  }

  public init(_ subject: ObjectKey? = nil, _ text: Text) {
    self.subject = subject
    content = .text(text)
  }

  private init(_ subject: ObjectKey?, _ content: Content) {
    self.subject = subject
    self.content = content
  }

  /// The scheduler's choice of a node. Every pod has one, so the text is built only when it is
  /// read.
  public static func placed(_ pod: ObjectKey, on node: String) -> Note {
    Note(pod, .placed(node: node))
  }

  /// Says that a node's kubelet has missed its heartbeats. No earlier event causes this, because it
  /// results from a timeout.
  public static func silent(_ node: String) -> Note { Note(nil, .silent(node: node)) }

  /// Describes a component's action for the list of events. The reason is in the request's
  /// `Rationale`.
  public static func action(_ subject: ObjectKey, _ text: Text) -> Note {
    Note(subject, .action(text))
  }

  /// True if the note gives a reason, and false if it only describes an action.
  public var isReason: Bool {
    switch content {
    case .text, .silent: true
    case .action, .placed: false
    }
  }

  public var silentNode: String? {
    if case .silent(let node) = content { node } else { nil }
  }

  public var text: Text {
    switch content {
    case .silent(let node):
      return Text(
        "\(node) has not renewed its Lease for 50 seconds, so its status is unknown.",
        "\(node) 已有 50 秒没有续约 Lease，因此状态未知。")
    case .text(let text), .action(let text): return text
    case .placed(let node):
      let pod = subject?.name ?? ""
      return Text(
        "The scheduler chooses \(node) for \(pod).", "调度器为 \(pod) 选择 \(node)。")
    }
  }
}
