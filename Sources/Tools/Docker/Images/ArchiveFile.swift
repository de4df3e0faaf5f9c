import Files
import Tree

/// Decompresses an archive as Docker does, by its content rather than its file name.
enum ArchiveFile {
  /// The first bytes of bzip2, xz and zstd files.
  private static let otherFormats: [[UInt8]] = [
    [0x42, 0x5A, 0x68], [0xFD, 0x37, 0x7A, 0x58], [0x28, 0xB5, 0x2F, 0xFD],
  ]

  /// Returns uncompressed input unchanged, and nil if the compression is not simulated.
  static func decompressed(_ text: String) -> String? {
    if let plain = GzipFile.unpacked(text) { return plain }
    let start = String(text.unicodeScalars.prefix(4)).fileBytes
    return GzipFile.isReal(text) || otherFormats.contains(where: start.starts) ? nil : text
  }
}
