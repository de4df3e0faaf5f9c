import Foundation
import Platform
import Submissions
import Testing

/// A temporary folder filled by a Python script.
final class Fixture {
  static let transcript: String = """
    {"term":{"cols":80,"rows":24},"version":3}
    [0.0,"k","{}"]
    [0.1,"o","你好"]

    """

  private static let prelude: String = """
    import gzip, io, os, struct, sys, zipfile, zlib
    os.chdir(sys.argv[1])
    CAST = os.fsencode(sys.argv[2])
    def write(path, data):
        os.makedirs(os.path.dirname(path) or '.', exist_ok=True)
        with open(path, 'wb') as file:
            file.write(data)
    def pack(files, method=zipfile.ZIP_DEFLATED):
        buffer = io.BytesIO()
        with zipfile.ZipFile(buffer, 'w', method) as archive:
            for name, data in files.items():
                archive.writestr(name, data)
        return buffer.getvalue()

    """

  let root: String = NSTemporaryDirectory() + "submissions-\(UUID())"

  let encoding: TextEncoding?

  init(_ script: String, encoding: String? = nil) throws {
    self.encoding = encoding.flatMap(TextEncoding.init(named:))
    try FileManager.default.createDirectory(atPath: root, withIntermediateDirectories: true)
    let python = try Process.run(
      URL(fileURLWithPath: "/usr/bin/env"),
      arguments: ["python3", "-X", "utf8", "-c", Self.prelude + script, root, Self.transcript])
    python.waitUntilExit()
    try #require(python.terminationStatus == 0)
  }

  deinit { try? FileManager.default.removeItem(atPath: root) }

  func submissions(_ names: [String] = [""]) -> [Submission] {
    Array(
      AnyIterator(SubmissionReader(paths: names.map { "\(root)/\($0)" }, encoding: encoding).next))
  }

  /// One line for each file. An intact copy of `transcript` is shown by its path alone.
  func summary(_ names: [String] = [""]) -> [String] {
    submissions(names).map {
      switch $0.content {
      case .transcript(Array(Self.transcript.utf8)): $0.pathInCollection
      case .transcript: "\($0.pathInCollection) differs"
      case .skipped(let reason): "\($0.pathInCollection) skipped: \(reason.english)"
      case .unreadable(let reason): "\($0.pathInCollection) unreadable: \(reason.english)"
      }
    }
  }
}
