import Messages
import Platform

/// A folder or zip that is being traversed.
protocol Container: AnyObject {
  func next() -> Item?
}

/// A path or zip entry after it has been classified.
enum Item {
  case file(Submission)
  case container(any Container)

  /// Where a file's bytes come from, which determines how a zip in it is opened.
  enum Origin {
    case regularFile([CChar])
    case pipe
    case zip(depth: Int, budget: ArchiveBudget)
  }

  static func skipped(_ reason: Text, at location: Location) -> Item {
    .file(location.submission(.skipped(reason)))
  }

  static func unreadable(_ error: ReadError, at location: Location) -> Item {
    .file(location.submission(.unreadable(error.message)))
  }

  /// Classifies a file by its first bytes, and reads the rest only if it is needed.
  static func read(
    _ source: ByteSource, at location: Location, origin: Origin
  ) throws(ReadError) -> Item {
    var bytes: [UInt8] = []
    let isComplete = try source.append(to: &bytes, limit: FileKind.prefixLength)
    func readAll(limit: Int, or error: ReadError) throws(ReadError) -> [UInt8] {
      if !isComplete, try !source.append(to: &bytes, limit: limit) { throw error }
      return bytes
    }

    switch FileKind(prefix: bytes) {
    case .emptyZip: return rejected(SkipReason.emptyZip, at: location)
    case .zip:
      let archive: ZipArchive
      if case .regularFile(let path) = origin {
        archive = try ZipArchive(.file(path), encoding: location.encoding)
      } else {
        let limit = SubmissionLimits.nestedZipBytes
        archive = try ZipArchive(
          .bytes(readAll(limit: limit, or: .zipTooLarge)), encoding: location.encoding)
      }
      if archive.isDocument { return rejected(SkipReason.document, at: location) }
      return .container(try ZipContainer(archive: archive, location: location, origin: origin))
    case .unsupportedArchive(let format) where !location.expectsTranscript:
      return skipped(SkipReason.unsupportedArchive(format), at: location)
    case .other where !location.expectsTranscript:
      return skipped(bytes.isEmpty ? SkipReason.emptyFile : SkipReason.notTranscript, at: location)
    case .transcript, .unsupportedArchive, .other:
      let file = try readAll(limit: SubmissionLimits.transcriptBytes, or: .transcriptTooLarge)
      do {
        let encoding = TextEncoding(of: file, declared: location.encoding)
        let text: String = try encoding.decode(file, allowsCutEnd: true)
        return .file(location.submission(.transcript(Array(text.utf8))))
      } catch { throw .notText(error) }
    }
  }

  /// Reports a zip with nothing to grade: as unreadable if a transcript was expected, and otherwise
  /// as skipped.
  static func rejected(_ reason: Text, at location: Location) -> Item {
    .file(location.submission(location.expectsTranscript ? .unreadable(reason) : .skipped(reason)))
  }
}
