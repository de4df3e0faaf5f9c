import Files

extension Credentials {
  /// True for an archive with a likely secret or version control data, or one that cannot be inspected.
  static func isSuspectArchive(_ text: String, at path: String) -> Bool {
    if path.lowercased().hasSuffix(".zip") { return true }
    let unpacked: String? = GzipFile.isReal(text) ? GzipFile.unpacked(text) : nil
    guard let entries = TarArchive(parsing: unpacked ?? text)?.entries, !entries.isEmpty else {
      guard GzipFile.isReal(text) else { return false }
      guard let unpacked else { return true }
      let name: String = path.hasSuffix(".gz") ? String(path.dropLast(3)) : path
      return isPersonal(path: name) || kind(of: unpacked, at: [name]) != nil
    }
    return entries.contains { entry in
      isPersonal(path: entry.path) || versionControlPart(of: entry.path) != nil
        || entry.node.text.flatMap { kind(of: $0, at: [entry.path]) } != nil
    }
  }
}
