import Archives
import Files
import Tree

/// Decompresses an archive as Docker does, by its content rather than its file name.
enum ArchiveFile {
  /// The first bytes of bzip2, xz and zstd files.
  private static let otherFormats: [[UInt8]] = [
    [0x42, 0x5A, 0x68], [0xFD, 0x37, 0x7A, 0x58], [0x28, 0xB5, 0x2F, 0xFD],
  ]

  /// Returns uncompressed input unchanged, and nil if the compression is not simulated.
  static func decompressed(_ bytes: Bytes) -> Bytes? {
    if GzipFile.matches(bytes) { return try? GzipFile.unpacked(bytes) }
    return otherFormats.contains(where: bytes.starts) ? nil : bytes
  }
}
