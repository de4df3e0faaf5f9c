import Foundation
import Testing

/// A text file that holds both the input of a test and its expected output.
///
/// `REWRITE=1 make test-swift` writes the output anew; review the difference before it is committed.
package struct TextFixture: Sendable, CustomTestStringConvertible {
  /// The root of the repository.
  package static let root = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
    .deletingLastPathComponent()
    .deletingLastPathComponent().deletingLastPathComponent()

  private let path: String
  package var testDescription: String { path }

  package init(_ path: String) { self.path = path }

  /// The `.txt` files of a folder. An empty or missing folder gives one fixture that fails.
  package static func all(in folder: String) -> [TextFixture] {
    let names = try? FileManager.default.contentsOfDirectory(atPath: root.path + "/" + folder)
    let found = (names ?? []).filter { $0.hasSuffix(".txt") }.sorted()
    return (found.isEmpty ? ["*.txt"] : found).map { TextFixture(folder + "/" + $0) }
  }

  private var url: URL { Self.root.appendingPathComponent(path) }

  package func text() throws -> String { try String(contentsOf: url, encoding: .utf8) }

  /// Expects that `play` gives the file's text back, and names the first line that differs.
  package func check(_ play: (String) throws -> String) throws {
    let expected = try text()
    let found = try play(expected)
    guard found != expected else { return }
    if ProcessInfo.processInfo.environment["REWRITE"] == "1" {
      return try found.write(to: url, atomically: true, encoding: .utf8)
    }
    let old = expected.components(separatedBy: "\n")
    let new = found.components(separatedBy: "\n")
    let same = zip(old, new).prefix { $0 == $1 }.count
    let shown = [old, new].map { $0.dropFirst(same).prefix(5).joined(separator: "\n") }
    Issue.record("\(path):\(same + 1): expected\n\(shown[0])\nbut found\n\(shown[1])")
  }
}
