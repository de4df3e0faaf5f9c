import AppSupport
import TranscriptFormat

/// Reads transcripts that the user names, and reports failures as `ExitError`.
package enum TranscriptFiles {
  package static func read(_ path: String) throws -> Transcript {
    try parse(text(path), path: path)
  }

  package static func text(_ path: String) throws -> String {
    try TextFile.read(path, limit: 256 << 20, allowsCutEnd: true)
  }

  package static func parse(_ text: String, path: String) throws -> Transcript {
    do throws(TranscriptError) { return try Transcript(parsing: text) } catch {
      throw ExitError(path: path, error.message)
    }
  }

  /// Returns the transcript's start record, or throws if the transcript cannot be replayed in full.
  package static func replayable(_ transcript: Transcript, _ path: String) throws -> SessionStart {
    do throws(TranscriptError) { return try transcript.replayable() } catch {
      throw ExitError(path: path, error.message)
    }
  }
}
