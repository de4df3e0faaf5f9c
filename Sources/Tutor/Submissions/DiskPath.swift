import Glibc

/// A file system path, kept as bytes because names on disk need not be UTF-8.
struct DiskPath {
  let bytes: [UInt8]

  var cString: [CChar] { bytes.map(CChar.init(truncatingIfNeeded:)) + [0] }

  var isSymbolicLink: Bool {
    var status = stat()
    return lstat(cString, &status) == 0 && status.st_mode & S_IFMT == S_IFLNK
  }

  func appending(_ name: [UInt8]) -> DiskPath {
    DiskPath(bytes: bytes + [UInt8(ascii: "/")] + name)
  }

  func status() throws(ReadError) -> stat {
    var status = stat()
    guard stat(cString, &status) == 0 else { throw .system(errno) }
    return status
  }

  /// The names in this folder, in byte order.
  func names() throws(ReadError) -> [[UInt8]] {
    guard let folder = opendir(cString) else { throw .system(errno) }
    defer { closedir(folder) }
    var names: [[UInt8]] = []
    while true {
      errno = 0
      guard let entry = readdir(folder) else { break }
      let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
      if !"..".utf8.starts(with: name) { names.append(name) }
    }
    guard errno == 0 else { throw .system(errno) }
    return names.sorted { $0.lexicographicallyPrecedes($1) }
  }
}
