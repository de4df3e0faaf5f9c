import Platform
import Tree

/// Decodes the files that teachers and authors write.
package enum TextFile {
  package static func read(_ path: String, limit: Int, allowsCutEnd: Bool = false) throws -> String
  {
    let bytes: Bytes = try Disk.bytes(path, limit: limit)
    do throws(TextEncoding.Mismatch) {
      return try TextEncoding(of: bytes, declared: .declared).decode(
        bytes, allowsCutEnd: allowsCutEnd)
    } catch {
      throw ExitError(path: path, line: error.line, error.message)
    }
  }

  /// A file of a course or a world in UTF-8, if it is text in the declared encoding. Any other file
  /// is unchanged, because it may be meant for a simulated tool. The course's reader names its line.
  package static func converted(_ bytes: Bytes, at path: String, declared: TextEncoding?) -> Bytes {
    guard let declared, [".md", ".yaml", ".yml", ".json"].contains(where: path.hasSuffix),
      TextEncoding(of: bytes, declared: declared) == declared
    else { return bytes }
    return (try? declared.decode(bytes))?.bytes ?? bytes
  }
}
