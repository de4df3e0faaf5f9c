import Hashing
import Tree

// Expensive signatures and unique bytes.
extension System {
  /// The cost of a signature with a key of 2048 bits, in steps.
  private static let signature = 150_000

  /// Returns the result of `work`, which computes a signature. The result is recorded on the tape,
  /// so only the first run pays for it.
  package mutating func signed(_ work: () -> String) -> String {
    if tape.next == nil { effort.spend(Self.signature) }
    guard case .text(let text?) = tape.perform(at: { .text(work()) }) else { return "" }
    return text
  }

  /// Deterministic pseudorandom bytes, which differ for each process and each point in its run.
  package mutating func uniqueBytes(for purpose: String) -> [UInt8] {
    let moment = now().microseconds
    // The iterations of a loop can have the same time and the same position after a checkpoint.
    let call: Int = tape.forgottenCount << 32 + tape.position + skippedAnswers
    return SHA256.bytes(
      of: Array("\(hostName) \(pid) \(moment) \(call) \(purpose)".utf8))
  }
}
