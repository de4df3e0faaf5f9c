internal import FoundationEssentials
import Tree

/// The form of messages between kubestep's processes, and of its caches. Both sides are one build.
package enum JSONLine {
  /// One line, without its newline.
  package static func encoded(_ message: some Encodable) -> Bytes {
    // Only a floating-point number that is not finite fails, and no message has one.
    guard let data = try? JSONEncoder().encode(message) else { preconditionFailure("not JSON") }
    return Bytes(data)
  }

  /// Nil if the line is damaged, or is another kind of message.
  package static func decoded<Message: Decodable>(_ line: Bytes) -> Message? {
    try? JSONDecoder().decode(Message.self, from: Data(line))
  }
}
