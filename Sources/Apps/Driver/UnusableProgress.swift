import AppSupport
import Files
import Messages
import Synchronization
import Terminal

/// The progress files that cannot be read or continued. Each is reported once, and none is deleted.
enum UnusableProgress {
  private struct Entry {
    let path: String
    /// Names no folder, because a class server's paths are private. Nil once a page has shown it.
    var notice: Text?
  }

  private static let entries = Mutex<[Entry]>([])

  /// Warns on standard error.
  ///
  /// - Parameter keptPath: where the file is now, if it was renamed.
  static func report(_ path: String, _ reason: Text, keptAs keptPath: String? = nil) {
    let text = { (name: String) in
      Text(
        "progress cannot be used: \(reason.english). It is kept as \(name).",
        "进度无法使用：\(reason.chinese)。已保留为 \(name)。")
    }
    let name: String = FilePath.split(keptPath ?? path).name
    let isNew: Bool = entries.withLock { entries in
      guard keptPath != nil || !entries.contains(where: { $0.path == path }) else { return false }
      entries.append(
        Entry(
          path: path,
          notice: Text("kubestep: " + text(name).english, "kubestep：" + text(name).chinese)))
      return true
    }
    // Not wrapped, so that the path can be copied.
    if isNew { Output.message(ExitError(text(keptPath ?? path)).message + "\n") }
  }

  /// The notices about one piece of work, for a learner who cannot see standard error.
  static func takeNotices(in folder: String, of work: String) -> [Text] {
    entries.withLock { entries in
      entries.indices.filter { entries[$0].path.hasPrefix("\(folder)/\(work).") }
        .compactMap { entries[$0].notice.take() }
    }
  }
}
