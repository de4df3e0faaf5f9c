import AppSupport
import DiskReading
import Driver
import Hashing
import Platform
import Tree

/// The learner's uploads, and the files of `save` and `capture`. Commands see them in the
/// workstation's home folder.
///
/// Each is stored as JSON under a hash of its name, so that no untrusted name reaches the file
/// system and no upload can be mistaken for a transcript.
@MainActor
final class FileStore {
  nonisolated static let uploadLimit: Int = 1 << 20
  private static let fileLimit: Int = 100
  private static let byteLimit: Int = 16 << 20

  private let folder: String
  private(set) lazy var files: [String: [UInt8]] = load()

  init(folder: String) { self.folder = folder }

  /// Adds or replaces a file.
  func put(_ path: String, _ bytes: [UInt8]) throws(WebError) {
    let name: String = Self.name(for: path)
    let parts: [Substring] = name.split(separator: "/", omittingEmptySubsequences: false)
    guard name.utf8.count <= 200, !name.utf8.contains(where: { $0 < 32 }),
      Set(parts).isDisjoint(with: ["", ".", "..", "~"]),
      !files.keys.contains(where: { $0.hasPrefix(name + "/") || name.hasPrefix($0 + "/") })
    else {
      throw WebError(
        400, "The name must be a relative path of up to 200 bytes that is not in use as a folder.",
        "文件名应为不超过 200 字节的相对路径，且不能与目录同名。")
    }
    guard Credentials.versionControlPart(of: name) == nil else {
      throw WebError(400, "Version control data cannot be uploaded.", "不能上传版本控制数据。")
    }
    let others: [Int] = files.filter { $0.key != name }.map(\.value.count)
    guard others.count < Self.fileLimit, others.reduce(bytes.count, +) <= Self.byteLimit else {
      throw WebError(
        413,
        "You can keep \(Self.fileLimit) files with \(Self.byteLimit >> 20) MiB in all. Delete some under Files.",
        "最多可保存 \(Self.fileLimit) 个文件，共 \(Self.byteLimit >> 20) MiB。请在“文件”中删除一些。")
    }
    let record: Value = ["name": .string(name), "data": .string(Base64.encoded(bytes))]
    Disk.makeFolder(folder)
    do { try AtomicFile.write(record.json(), to: location(of: name)) } catch {
      throw .notSaved(error.text)
    }
    files[name] = bytes
  }

  func remove(_ name: String) {
    FileSystem.removeFile(location(of: name))
    files[name] = nil
  }

  func has(_ path: String) -> Bool { files[Self.name(for: path)] != nil }

  /// Like `Disk.read`; nil if the path is neither a stored file nor a folder that contains one.
  func read(_ path: String) -> FrontEnd.File? {
    let name: String = Self.name(for: path)
    if let bytes = files[name] { return (bytes.text, "") }
    guard !path.hasPrefix("/") else { return nil }
    let prefix: String = name.split(separator: "/").filter { $0 != "." }.map { $0 + "/" }.joined()
    let entries: [String] = files.keys.filter { $0.hasPrefix(prefix) }.map { file in
      let rest: Substring = file.dropFirst(prefix.count)
      return rest.prefix { $0 != "/" } + (rest.contains("/") ? "/\n" : "\n")
    }
    guard !entries.isEmpty else { return nil }
    guard path.hasSuffix("/") else { return (nil, SystemError.isDirectory.text.english) }
    return (path.hasSuffix("//") ? "" : Set(entries).sorted().joined(), "")
  }

  private static func name(for path: String) -> String { String(path.trimmingPrefix("./")) }

  private func location(of name: String) -> String {
    folder + "/" + SHA256.hex(of: name).prefix(32) + ".json"
  }

  private func load() -> [String: [UInt8]] {
    var files: [String: [UInt8]] = [:]
    for entry in Disk.list(folder) ?? [] where entry.hasSuffix(".json") {
      guard let text = Disk.read(folder + "/" + entry).text, let record = try? Value(json: text),
        let name = record["name"]?.string, Credentials.versionControlPart(of: name) == nil
      else { continue }
      files[name] = record["data"]?.string.flatMap(Base64.decoded)
    }
    return files
  }
}
