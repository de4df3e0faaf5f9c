import CArchive
import Tree

/// Reads the entries of an archive in stored order. Nothing is written to the disk.
package final class ArchiveReader {
  package enum Format {
    case tar
    /// `nameEncoding` is iconv's name for the encoding of names that are not marked as UTF-8.
    case zip(nameEncoding: String?)
  }

  package enum Source {
    case bytes(Bytes)
    /// A NUL-terminated path.
    case file([CChar])
  }

  package struct Entry {
    package enum Kind: Equatable {
      case file, folder, device
      case symbolicLink(Bytes)
      case hardLink(Bytes)
    }

    /// Nil if it is invalid in its encoding.
    package let path: Bytes?
    package let kind: Kind
    package let mode: UInt16
    package let user: Int64
    package let group: Int64
    /// In Unix seconds.
    package let modified: Int64
    package let isEncrypted: Bool
  }

  package struct Damaged: Error {}

  /// libarchive converts names to the encoding of the thread's locale.
  nonisolated(unsafe) private static let locale: locale_t? = newlocale(
    1 << LC_CTYPE, "C.UTF-8", nil)
  private static let blockSize: Int = 64 << 10

  private let handle: OpaquePointer? = archive_read_new()
  /// libarchive needs a fixed address.
  private var memory: UnsafeMutableBufferPointer<UInt8>?

  package init(_ source: Source, format: Format) throws(Damaged) {
    let status: Int32 = Self.inUTF8 {
      switch format {
      case .tar: archive_read_support_format_tar(handle)
      case .zip(let encoding):
        archive_read_support_format_zip_seekable(handle)
        if let encoding { archive_read_set_format_option(handle, "zip", "hdrcharset", encoding) }
      }
      switch source {
      case .file(let path): return archive_read_open_filename(handle, path, Self.blockSize)
      case .bytes(let bytes):
        memory = .allocate(capacity: bytes.count)
        _ = memory?.initialize(fromContentsOf: bytes)
        return archive_read_open_memory(handle, memory?.baseAddress, bytes.count)
      }
    }
    guard status == ARCHIVE_OK else { throw Damaged() }
  }

  deinit {
    archive_read_free(handle)
    memory?.deallocate()
  }

  package static func inUTF8<Result>(_ work: () -> Result) -> Result {
    let previous: locale_t? = uselocale(locale)
    defer { uselocale(previous) }
    return work()
  }

  /// Nil after the last entry.
  package func nextEntry() throws(Damaged) -> Entry? {
    var header: OpaquePointer?
    let status: Int32 = Self.inUTF8 { archive_read_next_header(handle, &header) }
    if status == ARCHIVE_EOF { return nil }
    // A warning is about a name that could not be converted.
    guard status == ARCHIVE_OK || status == ARCHIVE_WARN else { throw Damaged() }
    return Self.inUTF8 {
      Entry(
        path: Self.bytes(archive_entry_pathname(header)), kind: Self.kind(of: header),
        mode: UInt16(archive_entry_perm(header) & 0o7777), user: archive_entry_uid(header),
        group: archive_entry_gid(header), modified: Int64(archive_entry_mtime(header)),
        isEncrypted: archive_entry_is_encrypted(header) != 0)
    }
  }

  /// The next part of the current entry's content, which is empty at its end.
  package func read() throws(Damaged) -> Bytes {
    var result: Int = 0
    let bytes = Bytes(unsafeUninitializedCapacity: Self.blockSize) { buffer, count in
      result = archive_read_data(handle, buffer.baseAddress, Self.blockSize)
      count = max(result, 0)
    }
    guard result >= 0 else { throw Damaged() }
    return bytes
  }

  private static func kind(of header: OpaquePointer?) -> Entry.Kind {
    if let target = bytes(archive_entry_hardlink(header)) { return .hardLink(target) }
    // AE_IFREG, AE_IFDIR and AE_IFLNK, which Swift does not import.
    switch archive_entry_filetype(header) {
    case 0o100000: return .file
    case 0o040000: return .folder
    case 0o120000: return .symbolicLink(bytes(archive_entry_symlink(header)) ?? [])
    default: return .device
    }
  }

  private static func bytes(_ text: UnsafePointer<CChar>?) -> Bytes? {
    guard let text else { return nil }
    var count: Int = 0
    while text[count] != 0 { count += 1 }
    return Bytes(UnsafeRawBufferPointer(start: text, count: count))
  }
}
