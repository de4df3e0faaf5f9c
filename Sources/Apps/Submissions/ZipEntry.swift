import Archives
import Platform
import Tree

/// A file, folder or link in a zip.
struct ZipEntry {
  /// With forward slashes, and without empty or `.` components.
  let name: FileName
  let isFolder: Bool
  /// True if the stored name starts at a root or a drive.
  let isAbsolute: Bool
  let isEncrypted: Bool
  let isSymbolicLink: Bool

  init(_ entry: ArchiveReader.Entry, number: Int) {
    let stored: FileName =
      entry.path.map { FileName($0, declared: nil) }
      ?? FileName(text: "#\(number)", isDecoded: false)
    let parts: [String] = stored.text.unicodeScalars.split { $0 == "/" || $0 == "\\" }.map {
      String($0)
    }
    name = FileName(
      text: parts.filter { $0 != "." }.joined(separator: "/"), isDecoded: stored.isDecoded)
    isFolder = entry.kind == .folder || stored.text.hasSuffix("\\") && stored.isDecoded
    isAbsolute =
      stored.text.hasPrefix("/") || stored.text.hasPrefix("\\") || parts.first?.dropFirst() == ":"
    isEncrypted = entry.isEncrypted
    isSymbolicLink = if case .symbolicLink = entry.kind { true } else { false }
  }
}
