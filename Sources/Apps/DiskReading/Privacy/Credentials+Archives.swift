import Archives
import Files
import Tree

extension Credentials {
  /// True for an archive with a likely secret or version control data, or one that cannot be inspected.
  static func isSuspectArchive(_ text: String, at path: String) -> Bool {
    if path.lowercased().hasSuffix(".zip") { return true }
    let bytes: Bytes = text.bytes
    let unpacked: Bytes? = try? GzipFile.unpacked(bytes)
    guard let entries = TarArchive(parsing: unpacked ?? bytes)?.entries, !entries.isEmpty else {
      guard GzipFile.matches(bytes) else { return false }
      guard let unpacked else { return true }
      let name: String = path.hasSuffix(".gz") ? String(path.dropLast(3)) : path
      return isPersonal(path: name) || kind(of: unpacked.text, at: [name]) != nil
    }
    return entries.contains { entry in
      isPersonal(path: entry.path) || versionControlPart(of: entry.path) != nil
        || entry.node.text.flatMap { kind(of: $0, at: [entry.path]) } != nil
    }
  }
}
