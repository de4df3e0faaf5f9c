import Files
import Patterns
import Tree

/// A request for file metadata from the real disk, written `PATH///GLOB/SEARCH`.
///
/// The disk side applies the glob and the search, so a transcript gets only what the command uses.
package struct DiskQuery: Sendable {
  /// Unlike `*`, this glob also matches names that start with a dot.
  package static let everything: String = "**"
  /// The glob for `ls` without `-a`.
  package static let visible: String = "[!.]*"
  /// The maximum number of entries in one response, and in one walk.
  package static let entryLimit: Int = 5_000
  /// The last row of a response that is incomplete.
  static let truncationMark: String = "+"
  private static let largestSearchedFile: Int = 1 << 20

  package let path: String
  /// Empty to ask about `path` itself.
  package var glob: String = ""
  /// Empty, or a content filter for grep: a syntax letter (`E`, `F`, `P` or other for basic), then
  /// `i` to ignore case or `-`, then one pattern per line. A file with no match gets size 0.
  var search: String = ""

  var request: String { "\(path)///\(glob)/\(search)" }

  /// The response, with one `MODE SIZE MTIME NAME` row for each entry. A folder's name ends in `/`.
  /// - Parameter budget: the bytes that may still be searched.
  package func rows(
    _ names: [String], budget: inout Int, node: (String) -> FileNode?, text: (String) -> String?
  ) -> String {
    let pattern = Glob(escaped: glob)
    let showsHidden: Bool = glob == Self.everything || glob.hasPrefix(".") || glob.hasPrefix("\\.")
    let matching: [String] = names.filter { name in
      glob.isEmpty
        || (showsHidden || !name.hasPrefix(".")) && !name.contains("\n") && pattern.matches(name)
    }
    let expressions: [Regex] = self.expressions
    var rows: String = ""
    var isTruncated: Bool = matching.count > Self.entryLimit
    for name in matching.prefix(Self.entryLimit) {
      guard let node = node(name) else { continue }
      var size: Int = node.size
      if !search.isEmpty, !node.isFolder {
        let isSkipped: Bool = size > min(budget, Self.largestSearchedFile)
        if isSkipped { isTruncated = true } else { budget -= size }
        if isSkipped || !Self.matches(text(name) ?? "", expressions) { size = 0 }
      }
      rows += "\(String(node.mode, radix: 8)) \(size) \(node.changed) \(name)"
      rows += node.isFolder ? "/\n" : "\n"
    }
    return rows + (isTruncated ? Self.truncationMark + "\n" : "")
  }

  /// Parses a response.
  package static func entries(in rows: String) -> [(name: String, node: FileNode)] {
    rows.split(separator: "\n").compactMap { row in
      let fields: [Substring] = row.split(
        separator: " ", maxSplits: 3, omittingEmptySubsequences: false)
      guard fields.count == 4, let mode = UInt16(fields[0], radix: 8), let size = Int(fields[1]),
        let time = Int32(fields[2]), (0..<1 << 44).contains(size)
      else { return nil }
      let isFolder: Bool = row.hasSuffix("/")
      var node = FileNode(
        isFolder ? .folder : .text(""), user: 1000, group: 1000, mode: mode, changed: Int64(time))
      node.diskSize = size
      let name = String(fields[3].dropLast(isFolder ? 1 : 0))
      return ["", ".", ".."].contains(name) || name.contains("/") ? nil : (name, node)
    }
  }

  private var expressions: [Regex] {
    let foldsCase: Bool = search.dropFirst().first == "i"
    let syntax: Expression.Syntax =
      switch search.first {
      case "P": .perl
      case "E": .extended
      default: .basic
      }
    return search.dropFirst(2).split(separator: "\n", omittingEmptySubsequences: false).compactMap {
      search.first == "F"
        ? try? Regex(literal: String($0), foldsCase: foldsCase)
        : try? Regex(String($0), syntax, foldsCase: foldsCase)
    }
  }

  /// A search that runs out of effort counts as a match, so that grep decides.
  private static func matches(_ text: String, _ expressions: [Regex]) -> Bool {
    var effort = Effort(pods: 100_000)
    return text.unicodeScalars.split(separator: "\n", omittingEmptySubsequences: false).contains {
      let line: [Unicode.Scalar] = Array($0)
      return expressions.contains { $0.match(line, &effort) != nil || effort.isSpent }
    }
  }
}

extension DiskQuery {
  /// Nil for a request of another kind.
  package init?(request: String) {
    guard let mark = request.firstRange(of: "///"),
      let slash = request[mark.upperBound...].firstIndex(of: "/")
    else { return nil }
    self.init(
      path: String(request[..<mark.lowerBound]), glob: String(request[mark.upperBound..<slash]),
      search: String(request[slash...].dropFirst()))
  }
}
