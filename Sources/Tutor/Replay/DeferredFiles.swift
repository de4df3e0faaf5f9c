import Archives
import Files
import Hashing
import Simulation
import Synchronization
import TranscriptFormat
import Tree

/// Every version of the disk files that a session has copied without reading them.
package struct DeferredFiles: Sendable {
  private struct Key: Hashable {
    let path: String
    let version: String
  }

  /// The files that programs have read since the last `takeReads()`. It is a class so that each
  /// file's callback can add to it.
  private final class Accessed: Sendable {
    /// Indexes into `all`.
    let indexes = Mutex<Set<Int>>([])
    let budget = ReadBudget()
  }

  private let accessed = Accessed()
  private var all: [DeferredFile] = []
  private var byVersion: [Key: DeferredFile] = [:]
  private var byPath: [String: [DeferredFile]] = [:]

  package init() {}

  /// The session's budget, which these files share with those that are read at once.
  package var budget: ReadBudget { accessed.budget }

  /// The files of a transcript, with the contents that any of its inputs recorded.
  init(_ transcript: Transcript) {
    for line in transcript.lines {
      for file in line.record.files {
        guard let metadata = file.metadata, self[file.path, metadata.version] == nil else {
          continue
        }
        insert(file.path, metadata)
      }
      for read in line.record.reads { self[read.path, read.version]?.restore(read.access) }
    }
  }

  subscript(path: String, version: String) -> DeferredFile? {
    byVersion[Key(path: path, version: version)]
  }

  @discardableResult
  private mutating func insert(_ path: String, _ metadata: DeferredFile.Metadata) -> DeferredFile {
    let file = DeferredFile(
      path: path, metadata, fits: { [budget] in budget.spend(on: $0, at: path) },
      onAccess: { [accessed, index = all.count] in
        accessed.indexes.withLock { _ = $0.insert(index) }
      })
    all.append(file)
    byVersion[Key(path: file.path, version: file.metadata.version)] = file
    byPath[file.path, default: []].append(file)
    return file
  }

  /// Returns the version of a file that has this content, and creates it if necessary.
  ///
  /// - Parameter isSecret: true to omit the digest, which could be used to check a guess of the
  ///   content.
  package mutating func file(at path: String, holding text: String, isSecret: Bool) -> DeferredFile
  {
    for known in byPath[path] ?? [] where known.metadata.digest.isEmpty == isSecret {
      if known.holds(text) { return known }
    }
    var version: String = isSecret ? "" : SHA256.hex(of: text)
    // A version whose content was lost gets a new name, so that the build cache does not return it.
    while version.isEmpty || self[path, version] != nil { version += "#\(all.count + 1)" }
    let bytes: Bytes = text.bytes
    let isArchive: Bool =
      GzipFile.matches(bytes) || TarArchive(parsing: bytes)?.entries.isEmpty == false
    let file: DeferredFile = insert(
      path,
      DeferredFile.Metadata(version: version, size: bytes.count, isArchive: isArchive))
    file.hold(text)
    return file
  }

  /// Reloads the content of a resumed session's unread files, if they still have their recorded
  /// digests.
  package func reload(from read: (String) -> String?) {
    var seen: Set<String> = []
    for file in all where file.needsContent && !file.metadata.digest.isEmpty {
      guard seen.insert(file.path).inserted, let text = read(file.path) else { continue }
      let digest: String = SHA256.hex(of: text)
      for version in byPath[file.path] ?? [] where version.metadata.digest == digest {
        version.hold(text)
      }
    }
  }

  /// The reads since the last call.
  package func takeReads() -> [LineRecord.Read] {
    let indexes: [Int] = accessed.indexes.withLock { indexes in
      defer { indexes = [] }
      return indexes.sorted()
    }
    return indexes.map { all[$0] }.map {
      LineRecord.Read(path: $0.path, version: $0.metadata.version, access: $0.access)
    }
  }
}

extension LineRecord.Read {
  /// True for a file that was deferred as a secret, whose version has no digest.
  package var isSecret: Bool { version.hasPrefix("#") }
}
