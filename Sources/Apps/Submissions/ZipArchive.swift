import Archives
import Platform
import Tree

/// Iterates over the entries of a zip, and goes on after a damaged one.
final class ZipArchive {
  /// Entries that identify Microsoft Office, OpenDocument and iWork files.
  private static let documentMarkers: Set<String> = [
    "[Content_Types].xml", "META-INF/manifest.xml", "Index/Document.iwa",
  ]
  /// The number of entries that decide what kind of zip this is.
  private static let sampleLength: Int = 1000

  /// True for the container of an office document.
  let isDocument: Bool
  private let source: ArchiveReader.Source
  private let format: ArchiveReader.Format
  /// Nil before the first entry, and after damaged content, from which libarchive cannot go on.
  private var reader: ArchiveReader?
  private var entriesRead: Int = 0

  /// - Parameter encoding: that of the names, unless all of them are UTF-8.
  init(_ source: ArchiveReader.Source, encoding: TextEncoding?) throws(ReadError) {
    guard let reader = try? ArchiveReader(source, format: .zip(nameEncoding: nil)) else {
      throw .corruptZip
    }
    var names: [FileName] = []
    while names.count < Self.sampleLength, let entry = try? reader.nextEntry() {
      names.append(ZipEntry(entry, number: 0).name)
    }
    self.source = source
    format = .zip(nameEncoding: names.allSatisfy(\.isDecoded) ? nil : encoding?.name)
    isDocument = names.contains { Self.documentMarkers.contains($0.text) }
  }

  /// Charges for the entry, and again for those that are skipped to get past damage.
  func nextEntry(charging budget: ArchiveBudget) throws(ReadError) -> ZipEntry? {
    if reader == nil {
      try budget.charge(entries: entriesRead)
      reader = try? ArchiveReader(source, format: format)
      for _ in 0..<entriesRead { _ = try header() }
    }
    guard let entry = try header() else { return nil }
    entriesRead += 1
    try budget.charge(entries: 1)
    return ZipEntry(entry, number: entriesRead)
  }

  private func header() throws(ReadError) -> ArchiveReader.Entry? {
    guard let reader else { throw .corruptZip }
    do { return try reader.nextEntry() } catch { throw .corruptZip }
  }

  /// The content of the latest entry.
  func content(of entry: ZipEntry, charging budget: ArchiveBudget) throws(ReadError) -> ByteSource {
    if entry.isEncrypted { throw .encrypted }
    return ByteSource { [self] () throws(ReadError) in
      guard let part = try? reader?.read() else {
        reader = nil
        throw .corruptEntry
      }
      try budget.charge(bytes: part.count)
      return part
    }
  }
}
