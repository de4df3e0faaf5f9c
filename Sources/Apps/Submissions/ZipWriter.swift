import CMinizip

/// Writes a zip with minizip. Entries have a fixed date, so equal contents give equal bytes.
package final class ZipWriter {
  /// "Version made by" for Unix, without which unzip ignores the permission bits.
  private static let madeOnUnix: UInt = 3 << 8 | 30

  private var handle: zipFile?

  package init?(path: String) {
    guard let opened = zipOpen64(path, APPEND_STATUS_CREATE) else { return nil }
    handle = opened
  }

  deinit { _ = close() }

  /// Returns false if the entry could not be written.
  package func add(_ name: String, _ bytes: [UInt8], isExecutable: Bool = false) -> Bool {
    var info: zip_fileinfo = zip_fileinfo()
    info.tmz_date.tm_year = 2000
    info.tmz_date.tm_mday = 1
    info.external_fa = (isExecutable ? 0o100755 : 0o100644) << 16
    let utf8Flag: UInt = 1 << 11
    let status: Int32 = zipOpenNewFileInZip4(
      handle, name, &info, nil, 0, nil, 0, nil, Z_DEFLATED, Z_BEST_SPEED, 0, -MAX_WBITS, 8,
      Z_DEFAULT_STRATEGY, nil, 0, Self.madeOnUnix, utf8Flag)
    return status == ZIP_OK && zipWriteInFileInZip(handle, bytes, UInt32(bytes.count)) == ZIP_OK
      && zipCloseFileInZip(handle) == ZIP_OK
  }

  /// Writes the central directory, and returns false if that failed.
  package func close() -> Bool {
    handle.take().map { zipClose($0, nil) == ZIP_OK } ?? true
  }
}
