import Messages
import Platform

/// A zipped lesson or course, read into memory. Nothing is unpacked to the disk.
package struct CourseZip: Sendable {
  package struct Refusal: Error {
    package let text: Text
  }

  package static let byteLimit: Int = 64 << 20
  private static let entryLimit: Int = 10_000
  private static let pathBytes: Int = 512
  private static let depthLimit: Int = 16

  private static let ignored: Set<Substring> = ["__MACOSX", ".DS_Store", ".git"]

  /// File contents by path. Folders that enclose the whole archive are removed from the paths.
  package private(set) var files: [String: [UInt8]] = [:]
  /// The entry names of each folder, by path. The root's path is empty.
  package private(set) var folders: [String: Set<String>] = ["": []]
  /// The name of the innermost folder that was removed from the paths, if any.
  package private(set) var name: String?

  package init(bytes: [UInt8], encoding: TextEncoding?) throws(Refusal) {
    var entries: [(names: ArraySlice<Substring>, bytes: [UInt8])]
    do {
      entries = try Self.entries(in: bytes, encoding: encoding).map {
        ($0.split(separator: "/")[...], $1)
      }
    } catch {
      throw error as? Refusal ?? Refusal(text: (error as? ReadError ?? .corruptZip).message)
    }
    while let top = entries.first?.names.first,
      entries.allSatisfy({ $0.names.count > 1 && $0.names.first == top })
    {
      name = String(top)
      for index in entries.indices { entries[index].names.removeFirst() }
    }
    for (names, bytes) in entries {
      files[names.joined(separator: "/")] = bytes
      for index in names.indices {
        folders[names[..<index].joined(separator: "/"), default: []].insert(String(names[index]))
      }
    }
  }

  private static func entries(in bytes: [UInt8], encoding: TextEncoding?) throws -> [String:
    [UInt8]]
  {
    let archive = try ZipArchive(.bytes(bytes), encoding: encoding)
    let budget = ArchiveBudget(
      quota: SubmissionLimits.Quota(entries: entryLimit, inflatedBytes: byteLimit), parent: nil)
    var entries: [String: [UInt8]] = [:]
    while let entry = try archive.nextEntry(charging: budget) {
      let names: [Substring] = entry.name.text.split(separator: "/")
      func refusal(_ english: String, _ chinese: String) -> Refusal {
        let shown: String = String(entry.name.text.prefix(80)).debugDescription
        return Refusal(text: Text("\(shown): \(english)", "\(shown)：\(chinese)"))
      }
      if entry.isAbsolute || names.contains("..") {
        throw refusal("the path leads out of the zip", "路径指向 zip 之外")
      }
      guard entry.name.text.utf8.count <= pathBytes, names.count <= depthLimit else {
        throw refusal(
          "a path can have \(pathBytes) bytes and \(depthLimit) levels",
          "路径最长 \(pathBytes) 字节，最多 \(depthLimit) 层")
      }
      if entry.isFolder || names.isEmpty
        || names.contains(where: ignored.contains)
      {
        continue
      }
      if entry.isSymbolicLink { throw refusal("a zip cannot have symbolic links", "zip 中不能有符号链接") }
      var content: [UInt8] = []
      _ = try archive.content(of: entry, charging: budget).append(
        to: &content, limit: byteLimit)
      guard entries.updateValue(content, forKey: entry.name.text) == nil else {
        throw refusal("the zip has this path twice", "zip 中此路径出现了两次")
      }
    }
    return entries
  }
}
