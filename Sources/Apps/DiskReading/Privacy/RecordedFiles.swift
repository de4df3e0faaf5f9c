import Cluster
import Messages
import TranscriptFormat
import Typography

/// The files and folder listings from the real disk that a transcript contains.
package struct RecordedFiles {
  private var paths: Set<String> = []
  /// The env files of which only some variables were recorded.
  private var excerpts: Set<String> = []
  /// The files that were copied, of which only the name, size and digest were recorded.
  private var copies: Set<String> = []
  /// The files of a course on this computer. The transcript contains only the parts that the
  /// session showed.
  package var coursePaths: [String] = []

  package init(_ start: SessionStart?) { paths = Set(start?.embeddedPaths ?? []) }

  package init(_ transcript: Transcript) {
    self.init(transcript.start)
    for line in transcript.lines {
      for file in line.record.files {
        if file.metadata == nil {
          add(paths: Self.paths(revealedBy: file.text, for: file.path))
        } else {
          addCopy(of: file.path)
        }
      }
      add(line.record.reads)
    }
  }

  package mutating func addCopy(of path: String) { copies.insert(path) }

  package mutating func add(_ reads: [LineRecord.Read]) {
    for read in reads {
      switch read.access {
      case .whole: paths.insert(read.path)
      case .excerpt: excerpts.insert(read.path)
      case .failed: break
      }
    }
  }

  package mutating func add(paths: [String]) { self.paths.formUnion(paths) }

  /// The file or the folder listing that a response holds, if any.
  static func paths(revealedBy text: String?, for request: String) -> [String] {
    guard let text, DocsRequest(request: request) == nil else { return [] }
    if let query = DiskQuery(request: request) {
      guard !text.isEmpty, !query.glob.isEmpty || !text.hasSuffix("/\n") else { return [] }
      return [(query.glob.isEmpty ? FolderTraversals.parent(of: query.path) : query.path) + "/"]
    }
    guard !text.isEmpty || !request.hasSuffix("/") else { return [] }
    // A folder's modes reveal no more than its listing.
    return [request.hasSuffix("//") ? String(request.dropLast()) : request]
  }

  /// A heading and a line for each path.
  package func summary(_ language: Language) -> String {
    let text: String = fileSummary(language) + courseSummary(language)
    let nothing = Text(
      "The transcript contains no files from your computer.\n", "会话记录中没有来自你电脑的文件。\n")
    return text.isEmpty ? nothing[language] : text
  }

  private func courseSummary(_ language: Language) -> String {
    guard !coursePaths.isEmpty else { return "" }
    let heading = Text(
      "The transcript contains what the session showed of these course files:\n",
      "会话记录中含有以下课程文件在会话中显示过的内容：\n")
    return heading[language] + coursePaths.map { "  \(TerminalSanitizer.line($0))\n" }.joined()
  }

  private func fileSummary(_ language: Language) -> String {
    guard !paths.isEmpty || !copies.isEmpty || !excerpts.isEmpty else { return "" }
    let heading = Text(
      "The transcript contains these files from your computer:\n", "会话记录中含有以下来自你电脑的文件：\n")
    let listing: String = Text(" (file names only)", "（仅文件名）")[language]
    let excerpt: String = Text.usedVariables[language]
    let rows: [String] = paths.union(excerpts).sorted().map { path in
      let name: String = TerminalSanitizer.line(path)
      if path.hasSuffix("/") { return name + listing }
      return paths.contains(path) ? name : name + excerpt
    }
    let count: Int = copies.subtracting(paths).subtracting(excerpts).count
    let unread = Text(
      "\(count) unread \(count == 1 ? "file" : "files") (name, size and digest only)",
      "\(count) 个未读取的文件（仅文件名、大小和摘要）")
    return heading[language]
      + (rows + (count > 0 ? [unread[language]] : [])).map { "  \($0)\n" }.joined()
  }
}
