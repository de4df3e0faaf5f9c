import CMinizip
import Platform

/// Iterates over the entries of a zip with minizip, in the order of its central directory.
final class ZipArchive {
  /// Entries that identify Microsoft Office, OpenDocument and iWork files.
  private static let documentMarkers: Set<String> = [
    "[Content_Types].xml", "META-INF/manifest.xml", "Index/Document.iwa",
  ]
  private static let documentSearchLength: Int = 1000

  let handle: unzFile
  private var entriesRead: UInt64 = 0

  init(path: [CChar]) throws(ReadError) {
    guard let opened = unzOpen64(path) else { throw .corruptZip }
    handle = opened
  }

  init(bytes: [UInt8]) throws(ReadError) {
    var functions = zlib_filefunc64_def()
    fill_fopen64_filefunc(&functions)
    do { functions.opaque = try Bytes.stream(bytes) } catch { throw .system(error) }
    functions.zopen64_file = { stream, _, _ in stream }
    // minizip closes the stream, also when it fails to open the zip.
    guard let opened = unzOpen2_64("", &functions) else { throw .corruptZip }
    handle = opened
  }

  deinit { unzClose(handle) }

  /// Whether the bytes are only an end-of-directory record, which minizip rejects as corrupt.
  static func isEmpty(prefix: [UInt8]) -> Bool {
    prefix.starts(with: "PK\u{5}\u{6}".utf8)
  }

  /// Whether the zip is the container of an office document. Restarts the iteration.
  func isDocument() -> Bool {
    defer { entriesRead = 0 }
    while entriesRead < Self.documentSearchLength, let entry = try? nextEntry() {
      if Self.documentMarkers.contains(entry.name) { return true }
    }
    return false
  }

  func nextEntry() throws(ReadError) -> ZipEntry? {
    var directory = unz_global_info64()
    unzGetGlobalInfo64(handle, &directory)
    let status = entriesRead == 0 ? unzGoToFirstFile(handle) : unzGoToNextFile(handle)
    if status != UNZ_OK, entriesRead >= directory.number_entry { return nil }
    entriesRead += 1
    var info = unz_file_info64()
    guard status == UNZ_OK, unzGetCurrentFileInfo64(handle, &info, nil, 0, nil, 0, nil, 0) == UNZ_OK
    else { throw .corruptZip }
    var name = [UInt8](repeating: 0, count: Int(info.size_filename))
    var extra = [UInt8](repeating: 0, count: Int(info.size_file_extra))
    let nameStatus = unzGetCurrentFileInfo64(
      handle, nil, &name, info.size_filename, &extra, info.size_file_extra, nil, 0)
    guard nameStatus == UNZ_OK else { throw .corruptZip }
    return ZipEntry(info: info, rawName: name, extraFields: extra)
  }
}
