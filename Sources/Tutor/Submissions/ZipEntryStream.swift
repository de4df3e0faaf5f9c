import CMinizip

/// Inflates the current entry of a zip, charging a budget and verifying its size and CRC.
final class ZipEntryStream: ByteSource {
  private let archive: ZipArchive
  private let budget: ArchiveBudget
  private let declaredSize: UInt64

  init(entry: ZipEntry, archive: ZipArchive, budget: ArchiveBudget) throws(ReadError) {
    let method = entry.info.compression_method
    if entry.isEncrypted { throw .encrypted }
    guard method == 0 || method == Z_DEFLATED else { throw .unsupportedCompression(method: method) }
    // Opening an entry closes the previous one, and closing the archive closes the last.
    guard unzOpenCurrentFile(archive.handle) == UNZ_OK else { throw .corruptEntry }
    self.archive = archive
    self.budget = budget
    declaredSize = UInt64(entry.info.uncompressed_size)
  }

  func read(into buffer: inout [UInt8]) throws(ReadError) -> Int {
    let count = Int(unzReadCurrentFile(archive.handle, &buffer, UInt32(buffer.count)))
    guard count >= 0 else { throw .corruptEntry }
    try budget.charge(bytes: count)
    if count == 0 {
      // minizip skips the CRC check when an entry is shorter than declared.
      guard unztell64(archive.handle) == declaredSize else { throw .corruptEntry }
      guard unzCloseCurrentFile(archive.handle) == UNZ_OK else { throw .checksumMismatch }
    }
    return count
  }
}
