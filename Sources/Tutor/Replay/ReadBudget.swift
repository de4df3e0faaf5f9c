import Synchronization

/// Limits what files add to a transcript, so that it stays far below the 64 MiB that a grader reads.
///
/// A file may take only a share of what is left, so small files still fit after large ones.
package final class ReadBudget: Sendable {
  /// In bytes of the transcript.
  package static let total: Int = 32 << 20

  private struct State {
    var used: Int = 0
    var refusedPaths: Set<String> = []
  }

  private let state = Mutex<State>(State())

  /// The bytes that the next file may take: a quarter of what is left.
  package var allowance: Int { state.withLock { max(0, Self.total - $0.used) / 4 } }

  /// Call this before each line, with the transcript's size in bytes.
  package func begin(used: Int) { state.withLock { $0.used = used } }

  /// Returns false, and spends nothing, if the text does not fit.
  package func spend(on text: String, at path: String) -> Bool {
    let allowance: Int = allowance
    let size: Int = text.utf8.count > allowance ? .max : Self.recordedSize(of: text)
    return state.withLock { state in
      guard size <= allowance else {
        state.refusedPaths.insert(path)
        return false
      }
      state.used += size
      return true
    }
  }

  package func hasRefused(_ path: String) -> Bool {
    state.withLock { $0.refusedPaths.contains(path) }
  }

  /// An upper bound. A record is JSON inside a JSON string, so its text is escaped twice.
  private static func recordedSize(of text: String) -> Int {
    text.utf8.reduce(0) { size, byte in
      switch byte {
      case UInt8(ascii: "\n"), UInt8(ascii: "\t"), UInt8(ascii: "\r"): size + 3
      case UInt8(ascii: "\""), UInt8(ascii: "\\"): size + 4
      case ..<0x20, 0x7F: size + 7
      default: size + 1
      }
    }
  }
}
