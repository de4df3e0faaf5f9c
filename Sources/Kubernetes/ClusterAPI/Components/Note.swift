import Messages
import Resources

/// A sentence about a decision, in both languages: what `why` and the journal quote.
///
/// A lesson's `note` pattern matches the English, so that wording is stable.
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

  /// The scheduler's choice: put into words only when somebody reads it, since every pod has one.
  public static func placed(_ pod: ObjectKey, on node: String) -> Note {
    Note(pod, .placed(node: node))
  }

  /// A node's agent has not been heard of for so long that it matters: what led to that is no event.
  public static func silent(_ node: String) -> Note { Note(nil, .silent(node: node)) }

  /// What a component does, for the list of events. Its request has the reason.
  public static func action(_ subject: ObjectKey, _ text: Text) -> Note {
    Note(subject, .action(text))
  }

  /// False if it only restates an action.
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
