import Simulation
import Tree

extension LineRecord {
  /// The result of a program's request for a disk file: its text, its metadata if reading was
  /// deferred, or an error message in `problem`.
  package struct File: Hashable, Sendable {
    package var path: String
    package var text: String?
    package var problem: String
    package var metadata: DeferredFile.Metadata?

    package init(
      path: String, text: String? = nil, problem: String, metadata: DeferredFile.Metadata? = nil
    ) {
      self.path = path
      self.text = text
      self.problem = problem
      self.metadata = metadata
    }
  }

  /// A program's read of a deferred file, which this line or an earlier one copied without reading.
  package struct Read: Hashable, Sendable {
    package let path: String
    /// Identifies the file's content. It is the digest, unless the file is secret.
    package let version: String
    package let access: DeferredFile.Access

    package init(path: String, version: String, access: DeferredFile.Access) {
      self.path = path
      self.version = version
      self.access = access
    }
  }
}

extension LineRecord.File {
  init?(_ tree: Value) {
    guard let path = tree["path"]?.string else { return nil }
    self.init(path: path, text: tree["text"]?.string, problem: tree["problem"]?.string ?? "")
    if let version = tree["digest"]?.string, let size = tree["size"]?.int, 0..<1 << 30 ~= size {
      metadata = DeferredFile.Metadata(
        version: version, size: Int(size), isArchive: tree["archive"] == true)
    }
  }

  var tree: Value {
    var tree: Value = LineRecord.tree(of: text, problem)
    tree["path"] = .string(path)
    if let metadata {
      tree["digest"] = .string(metadata.version)
      tree["size"] = .int(Int64(metadata.size))
      if metadata.isArchive { tree["archive"] = true }
    }
    return tree
  }
}

extension LineRecord.Read {
  init?(_ tree: Value) {
    guard let path = tree["path"]?.string, let version = tree["digest"]?.string else { return nil }
    let whole: DeferredFile.Access? = tree["text"]?.string.map { .whole($0) }
    let excerpt: DeferredFile.Access? = tree["excerpt"]?.string.map { .excerpt($0) }
    self.init(path: path, version: version, access: whole ?? excerpt ?? .failed)
  }

  var tree: Value {
    var tree: Value = ["path": .string(path), "digest": .string(version)]
    switch access {
    case .whole(let text): tree["text"] = .string(text)
    case .excerpt(let text): tree["excerpt"] = .string(text)
    case .failed: break
    }
    return tree
  }
}
