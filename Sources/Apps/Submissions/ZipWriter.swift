import Archives
import CArchive
import Tree

/// Writes a zip with libarchive. Entries have no date, so equal contents give equal bytes.
package final class ZipWriter {
  private let handle: OpaquePointer? = archive_write_new()

  package init?(path: String) {
    archive_write_set_format_zip(handle)
    archive_write_set_format_option(handle, "zip", "compression-level", "1")
    guard archive_write_open_filename(handle, path) == ARCHIVE_OK else { return nil }
  }

  deinit { archive_write_free(handle) }

  /// Returns false if the entry could not be written.
  package func add(_ name: String, _ bytes: Bytes, isExecutable: Bool = false) -> Bool {
    let entry: OpaquePointer? = archive_entry_new()
    defer { archive_entry_free(entry) }
    archive_entry_set_pathname(entry, name)
    archive_entry_set_mode(entry, isExecutable ? 0o100755 : 0o100644)
    archive_entry_set_size(entry, Int64(bytes.count))
    return ArchiveReader.inUTF8 { archive_write_header(handle, entry) } == ARCHIVE_OK
      && archive_write_data(handle, bytes, bytes.count) == bytes.count
  }

  /// Writes the central directory, and returns false if that failed.
  package func close() -> Bool { archive_write_close(handle) == ARCHIVE_OK }
}
