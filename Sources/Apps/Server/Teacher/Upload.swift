import AppSupport
import Platform
import Submissions
import Tree

/// A file that the teacher's page sends, with the encoding that the teacher chose for it.
struct Upload {
  let bytes: Bytes
  let encoding: TextEncoding?

  init(_ request: WebRequest) throws {
    guard let bytes = Base64.decoded(try request.string("base64")) else {
      throw WebError.invalid("base64 must be Base64")
    }
    self.bytes = bytes
    guard let name = request.fields["encoding"]?.string, !name.isEmpty else {
      encoding = .declared
      return
    }
    encoding = TextEncoding(named: name)
    guard encoding == nil else { return }
    let problem = TextEncoding.unknown(name.inOneLine)
    throw WebError(400, problem.english, problem.chinese)
  }

  /// A course's zip with its names and text in UTF-8, because its encoding is not stored. A zip that
  /// cannot be read is unchanged, and its check gives the reason.
  func courseInUTF8() throws -> Bytes {
    guard let encoding, let course = try? CourseZip(bytes: bytes, encoding: encoding) else {
      return bytes
    }
    let folder: String = try FileSystem.makeTemporaryDirectory()
    defer { FileSystem.removeTree(folder) }
    let path: String = folder + "/course.zip"
    let top: String = course.name.map { $0 + "/" } ?? ""
    guard let zip = ZipWriter(path: path),
      course.files.sorted(by: { $0.key < $1.key }).allSatisfy({ name, content in
        zip.add(top + name, TextFile.converted(content, at: name, declared: encoding))
      }), zip.close()
    else { throw WebError.notSaved(SystemError.noSpace.text) }
    return try Disk.contents(of: path)
  }
}
