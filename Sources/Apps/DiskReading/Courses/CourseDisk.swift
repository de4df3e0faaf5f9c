import AppSupport
import Files
import Platform
import Submissions
import Synchronization
import Tree

/// Reads course files from disk, treating a zip as a folder: `course.zip/week-1/lesson.yaml`.
package enum CourseDisk {
  private typealias Cached = (path: String, stamp: String, zip: Result<CourseZip, any Error>)

  /// The most recently opened zips, the latest last.
  private static let cache = Mutex<[Cached]>([])

  private static let credentialStores = CredentialStoreIndex(in: [Disk.homeFolder])

  /// The zip file that a path names or passes through; nil if there is none.
  package static func zipPath(of path: String) -> String? {
    let names: [Substring] = path.split(separator: "/", omittingEmptySubsequences: false)
    return names.indices.lazy.filter { names[$0].suffix(4).lowercased() == ".zip" }
      .map { names[...$0].joined(separator: "/") }.first(where: Disk.isRegularFile)
  }

  /// Throws if the path leads into a zip that cannot be used.
  package static func validate(_ path: String) throws { _ = try zipPath(of: path).map(open) }

  package static func isFolder(_ path: String) -> Bool {
    zipPath(of: path) == nil ? Disk.isFolder(path) : list(".", in: path) != nil
  }

  /// Reads a file in a folder. Returns nil if the path, or a symbolic link on it, leaves the
  /// folder.
  static func read(_ path: String, in folder: String) -> String? {
    bytes(path, in: folder).map { TextFile.converted($0, at: path, declared: .declared).text }
  }

  private static func bytes(_ path: String, in folder: String) -> Bytes? {
    guard zipPath(of: folder) == nil else {
      return entry(path, in: folder).flatMap { $0.zip.files[$0.path] }
    }
    guard Disk.isInside(folder, path), let root = Disk.realPath(folder),
      let real = Disk.realPath(folder + "/" + path)
    else { return nil }
    // A lesson that was saved in the home folder has the user's credentials below it.
    let isCredential: Bool = credentialStores.contains(real) && !credentialStores.contains(root)
    return isCredential ? nil : try? Disk.contents(of: real)
  }

  static func list(_ path: String, in folder: String) -> [String]? {
    guard zipPath(of: folder) == nil else {
      return entry(path, in: folder).flatMap { $0.zip.folders[$0.path] }?.sorted()
    }
    return Disk.isInside(folder, path) ? Disk.list(folder + "/" + path) : nil
  }

  /// A folder's name. It is the same whether or not the folder has been zipped.
  package static func name(of folder: String) -> String {
    let last = String(
      (Disk.realPath(folder) ?? folder).split(separator: "/").last { $0 != "." } ?? "")
    guard let (zip, path) = entry(".", in: folder), path.isEmpty else { return last }
    return zip.name ?? String(last.dropLast(4))
  }

  /// Resolves a path to a zip and a path inside it; nil if it leaves `folder` or the zip.
  private static func entry(_ path: String, in folder: String) -> (zip: CourseZip, path: String)? {
    guard let file = zipPath(of: folder), let zip = try? open(file) else { return nil }
    // Resolve below the dummy root `/zip`, so that an escaping `..` is detected instead of being
    // absorbed by `/`.
    let inner: String = FilePath.absolute("./" + folder.dropFirst(file.count), in: "/zip")
    let whole: String = FilePath.absolute("./" + path, in: inner)
    guard whole.isWithin(inner), inner.isWithin("/zip") else { return nil }
    return (zip, String(whole.dropFirst("/zip/".count)))
  }

  private static func open(_ path: String) throws -> CourseZip {
    let stamp: String = (try? FileStatus(of: path).stamp) ?? ""
    if let known = cache.withLock({ $0.last { $0.path == path && $0.stamp == stamp } }) {
      return try known.zip.get()
    }
    let zip = Result<CourseZip, any Error> {
      let bytes: [UInt8] = try Disk.bytes(path, limit: CourseZip.byteLimit)
      do throws(CourseZip.Refusal) { return try CourseZip(bytes: bytes, encoding: .declared) } catch
      {
        throw ExitError(path: path, error.text)
      }
    }
    cache.withLock { $0 = $0.filter { $0.path != path }.suffix(31) + [(path, stamp, zip)] }
    return try zip.get()
  }
}
