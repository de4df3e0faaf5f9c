import AppSupport
import Driver
import Messages
import Platform

/// Writes the files of `capture` and `save` to disk. No other simulated file leaves the world.
///
/// A file is written only if the user typed its name, or that of a new folder which holds it. A
/// lesson, a world or a transcript can contain such commands too, but the user did not ask for their
/// files.
struct CapturedFiles {
  private var typedNames: [String] = []
  /// The folder that the current line has created.
  private var newFolder: String?

  /// Remembers the file names in a typed line. Call this before the line runs.
  mutating func note(_ line: String) {
    newFolder = nil
    let words = line.split(separator: " ").map(String.init)
    switch words.first {
    case "capture": typedNames += words.dropFirst().prefix(2).filter { $0.hasSuffix(".pcapng") }
    case "save":
      typedNames += words.dropFirst().prefix(2).suffix(1).map { String($0.trimmingPrefix("~/")) }
    default: break
    }
  }

  /// Creates the file, and returns nil on success.
  mutating func write(_ bytes: [UInt8], to path: String) -> WriteFailure? {
    if !typedNames.contains(path), let failure = makeFolders(for: path) { return failure }
    let isExisting: Bool = (try? FileStatus(of: path)) != nil
    guard let reason = Disk.put(path, bytes) else { return nil }
    return isExisting ? .fileExists : .other(reason)
  }

  private mutating func makeFolders(for path: String) -> WriteFailure? {
    guard let folder = typedNames.last,
      path.hasPrefix(folder.hasSuffix("/") ? folder : folder + "/")
    else { return .other(Text("its name was not typed in this session", "这个文件名不是在这里输入的")) }
    if folder != newFolder {
      guard (try? FileStatus(of: folder)) == nil else { return .fileExists }
      do { try FileSystem.makeDirectory(folder, mode: 0o755, withParents: false) } catch {
        return .other(error.text)
      }
      newFolder = folder
    }
    return Disk.makeFolder(Disk.folder(of: path), mode: 0o755).map { .other($0) }
  }
}
