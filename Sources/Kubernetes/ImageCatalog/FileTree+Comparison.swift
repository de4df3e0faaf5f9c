import Files
import Hashing

// These comparisons never read a deferred file, because that would put its contents in the
// transcript.
extension FileNode {
  package func hasSameContent(as other: FileNode?) -> Bool {
    switch (content, other?.content) {
    case (.deferred(let file), .bytes(let bytes)?), (.bytes(let bytes), .deferred(let file)?):
      file.metadata.version == SHA256.hex(of: bytes.text)
    case (.deferred, .deferred?): fingerprint == other?.fingerprint
    default: content == other?.content
    }
  }

  /// True if a regular file was added, removed or changed.
  package static func fileDiffers(_ old: FileNode?, _ new: FileNode?) -> Bool {
    guard let old, old.isFile else { return new?.isFile == true }
    return !old.hasSameContent(as: new)
  }
}

extension FileTree {
  /// True if paths, contents, modes and owners are equal.
  package func hasSameFiles(as other: FileTree) -> Bool {
    all(below: "").elementsEqual(other.all(below: "")) { left, right in
      guard left.path == right.path else { return false }
      guard case .node(let old) = left.entry, case .node(let new) = right.entry else {
        return left.entry == right.entry
      }
      return old.mode == new.mode && old.user == new.user && old.group == new.group
        && old.hasSameContent(as: new)
    }
  }
}
