import Hashing
import Tree

// Expensive signatures and unique bytes.
extension System {
  /// The cost of a signature with a key of 2048 bits, in steps.
  private static let signature = 150_000

  /// A text with a signature, which takes a while to make: later runs over the same answers take it over.
  package mutating func signed(_ work: () -> String) -> String {
    if tape.next == nil { effort.spend(Self.signature) }
    guard case .text(let text?) = tape.perform(at: { .text(work()) }) else { return "" }
    return text
  }

  /// Bytes that are different for each program, and at each point of one.
  package mutating func uniqueBytes(for purpose: String) -> [UInt8] {
    let moment = now().microseconds
    return SHA256.bytes(
      of: Array("\(hostName) \(pid) \(moment) \(tape.position + skippedAnswers) \(purpose)".utf8))
  }
}
