import AppSupport
import Hashing
import Messages
import Platform
import Typography

import struct Cluster.Edit

/// The files that the learner's editor works on in one piece of work, such as a lesson. They are in
/// the state folder, so what the editor has saved outlives kubestep.
///
/// A draft is `DIGEST/NAME`, where the digest covers the name and the text that the edit began with.
package struct EditorDrafts {
  /// A draft that is open in an editor.
  package final class Draft {
    package let path: String
    private let folder: String
    /// Keeps other windows from using the draft.
    private let lock: FileDescriptor

    fileprivate init(_ name: String, in folder: String, lock: FileDescriptor) {
      path = folder + "/" + name
      self.folder = folder
      self.lock = lock
    }

    package func remove() { FileSystem.removeTree(folder) }
  }

  private let folder: String

  init(of work: String, in progress: ProgressFiles) { folder = progress.folder + "/drafts/" + work }

  private static func digest(_ name: String, _ text: String) -> String {
    String(SHA256.hex(of: name + "\n" + text).prefix(12))
  }

  private static func lock(_ folder: String) -> FileDescriptor? {
    guard let file = try? FileDescriptor.open(folder, [.directory]), file.lock() else { return nil }
    return file
  }

  /// Continues the draft that an earlier edit of the same text has left, or creates one.
  package func open(_ edit: Edit) throws(SystemError) -> Draft {
    var place: String = folder + "/" + Self.digest(edit.name, edit.text)
    Disk.makeFolder(place)
    var lock: FileDescriptor? = Self.lock(place)
    // Another window has this draft, or the state folder cannot be written.
    if lock == nil {
      place = try FileSystem.makeTemporaryDirectory()
      lock = Self.lock(place)
    }
    guard let lock else { throw .last }
    let draft = Draft(edit.name, in: place, lock: lock)
    if !Disk.isRegularFile(draft.path) { try AtomicFile.write(edit.text, to: draft.path) }
    return draft
  }

  /// A notice for each draft with saved text that no editor has open.
  package var notices: [Text] {
    (Disk.list(folder) ?? []).filter { Self.lock(folder + "/" + $0) != nil }.compactMap { digest in
      let place: String = folder + "/" + digest
      let names: [String] = Disk.list(place) ?? []
      // Editors leave swap and backup files, whose names are longer.
      guard let name = names.min(by: { $0.utf8.count < $1.utf8.count }),
        let text = Disk.read(place + "/" + name).text, Self.digest(name, text) != digest
      else { return nil }
      return Self.notice(about: place + "/" + name)
    }
  }

  package static func notice(about path: String) -> Text {
    let shown: String = TerminalSanitizer.line(path)
    return Text(
      "kubestep: the editor did not finish, but the text that you saved is kept. To continue, edit the same file again, or copy the text from\n  \(shown)",
      "kubestep：编辑器没有正常结束，但你保存的内容还在。再次编辑同一个文件即可继续，也可以从这里复制：\n  \(shown)")
  }
}
