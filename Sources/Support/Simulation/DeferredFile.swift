import Synchronization

/// One version of a file from the real disk. Its content enters the transcript only if a program reads it.
///
/// Every snapshot of a world shares this object. Each `read` gives the same result as the first, so
/// rewinding stays deterministic, and the model cannot observe which reads were noted.
package final class DeferredFile: Hashable, Sendable {
  /// What a transcript records about a file that has not been read.
  package struct Metadata: Hashable, Sendable {
    /// Distinguishes the versions of one path: `DIGEST`, `DIGEST#SERIAL`, or `#SERIAL` for a likely
    /// secret.
    package let version: String
    package let size: Int
    /// True for a file that `ADD` unpacks.
    package let isArchive: Bool

    package init(version: String, size: Int, isArchive: Bool) {
      self.version = version
      self.size = size
      self.isArchive = isArchive
    }

    /// The content's SHA-256 in hexadecimal, or empty.
    package var digest: String { String(version.prefix { $0 != "#" }) }
  }

  /// The content that programs have read, which the transcript must record.
  package enum Access: Hashable, Sendable {
    case whole(String)
    /// The parts that were used, on their original lines.
    case excerpt(String)
    /// The content was not available.
    case failed
  }

  private struct State {
    var text: String?
    var recordedExcerpt: String = ""
    var usedRanges: Set<Range<Int>> = []
    var isRead: Bool = false
    /// While true, `onAccess` does not learn of reads, so the content cannot be recorded.
    var needsConsent: Bool = false
  }

  /// The path on the real disk.
  package let path: String
  package let metadata: Metadata
  private let state = Mutex<State>(State())
  /// Called when `access` has something new to record.
  private let onAccess: @Sendable () -> Void
  /// Called with the content at the first read, which fails if this returns false.
  private let fits: @Sendable (String) -> Bool

  package init(
    path: String, _ metadata: Metadata, fits: @escaping @Sendable (String) -> Bool,
    onAccess: @escaping @Sendable () -> Void
  ) {
    self.path = path
    self.metadata = metadata
    self.fits = fits
    self.onAccess = onAccess
  }

  package static func == (left: DeferredFile, right: DeferredFile) -> Bool {
    left.path == right.path && left.metadata == right.metadata
  }

  package func hash(into hasher: inout Hasher) { hasher.combine(metadata) }

  // MARK: Programs

  /// The content; nil if neither the transcript nor the disk has this version.
  package func read() -> String? {
    state.withLock { state in
      if !state.isRead, let text = state.text, !fits(text) { state.text = nil }
      if !state.needsConsent, !state.isRead || state.text == nil { onAccess() }
      state.isRead = true
      return state.text
    }
  }

  /// The content, for a parser that calls `use` for every part that affects its result. A replay gets only those parts.
  package func scan() -> String { state.withLock { $0.text ?? $0.recordedExcerpt } }

  /// Marks a part of the content as used, so that the transcript records it.
  /// - Parameter range: Offsets into the Unicode scalars of `scan()`.
  package func use(_ range: Range<Int>) {
    state.withLock { state in
      guard state.text != nil, !state.isRead else { return }
      if state.usedRanges.insert(range).inserted { onAccess() }
    }
  }

  // MARK: Recording and replay

  /// True if the content is missing and no read has failed yet.
  package var needsContent: Bool { state.withLock { $0.text == nil && !$0.isRead } }

  package func holds(_ text: String) -> Bool { state.withLock { $0.text == text } }

  /// Keeps the content in memory, unless a read has already failed.
  package func hold(_ text: String) { state.withLock { if !$0.isRead { $0.text = text } } }

  /// Keeps reads out of the transcript until `resolveConsent`.
  package func requireConsent() { state.withLock { if !$0.isRead { $0.needsConsent = true } } }

  /// True if a program has read content that may not be recorded yet.
  package var awaitsConsent: Bool { state.withLock { $0.needsConsent && $0.isRead } }

  /// Without consent, the content is dropped, and so must be every world that has read it.
  package func resolveConsent(isGiven: Bool) {
    state.withLock { state in
      guard state.needsConsent else { return }
      state.needsConsent = false
      guard isGiven else { return state = State() }
      if state.isRead { onAccess() }
    }
  }

  /// Applies an access from a transcript.
  package func restore(_ access: Access) {
    state.withLock { state in
      switch access {
      case .whole(let text):
        state.text = text
        state.isRead = true
      case .excerpt(let text): state.recordedExcerpt = text
      case .failed: state.isRead = true
      }
    }
  }

  /// What programs have read so far.
  package var access: Access {
    state.withLock { state in
      guard let text = state.text else { return .failed }
      if state.isRead { return .whole(text) }
      let used = Set<Int>(state.usedRanges.joined())
      let kept: [Unicode.Scalar] = text.unicodeScalars.enumerated()
        .filter { $0.element == "\n" || used.contains($0.offset) }.map(\.element)
      return .excerpt(String(String.UnicodeScalarView(kept)))
    }
  }
}
