import Console
import Messages
import Tree

/// A part of a task's solution as the learner sees it. Solutions edit files with `sed` and `echo`
/// so that they can run unattended, but a person would use an editor, so such lines are shown as
/// the resulting file.
enum SolutionPart {
  case command(String)
  case edit(FileEdit)

  struct FileEdit {
    let target: Target
    var lines: [String]
    let before: String
    var after: String
  }

  struct Target: Equatable {
    let path: String
    /// Nil for the machine at the prompt.
    let host: String?

    /// Returns nil unless the line only edits one file, without a computed value.
    init?(editedBy line: String) {
      var words: [String] = line.split(separator: " ").map(String.init)
      let isRemote: Bool = words.count > 2 && ["ssh", "on"].contains(words[0])
      host = isRemote ? words[1] : nil
      words = words.dropFirst(isRemote ? 2 : 0).filter { $0 != "sudo" }
      guard words.count > 2, let path = words.last, !line.contains("$("), !line.contains("&& "),
        path.allSatisfy({ $0.isLetter || $0.isNumber || "./-_".contains($0) })
      else { return nil }
      let redirection: String = words[words.count - 2]
      let isSed: Bool = words[0] == "sed" && (words[1] == "-i" || redirection == ">")
      let isAppend: Bool = ["echo", "printf"].contains(words[0]) && redirection == ">>"
      guard isSed || isAppend else { return nil }
      self.path = path
    }

    func text(in console: Console) -> String {
      var copy: Console = console
      let command: String = (host.map { "on \($0) " } ?? "") + "cat " + path
      return copy.run(command) { Console.noDisk($0) }.out
    }
  }

  /// The original command lines of this part.
  var lines: [String] {
    switch self {
    case .command(let line): [line]
    case .edit(let edit): edit.lines
    }
  }

  /// Splits a solution into parts. To find the result of each edit, it runs the solution up to its
  /// last edit on a copy of the console.
  static func all(of lines: [String], from start: Console) -> [SolutionPart] {
    let targets: [Target?] = lines.map(Target.init(editedBy:))
    let end: Int = targets.lastIndex { $0 != nil }.map { $0 + 1 } ?? 0
    var console: Console = start
    var parts: [SolutionPart] = []
    for (line, target) in zip(lines, targets).prefix(end) {
      let before: String = target?.text(in: console) ?? ""
      _ = console.run(line) { Console.noDisk($0) }
      guard let target, case let after = target.text(in: console), after != before else {
        parts.append(.command(line))
        continue
      }
      guard case .edit(var edit)? = parts.last, edit.target == target else {
        parts.append(.edit(FileEdit(target: target, lines: [line], before: before, after: after)))
        continue
      }
      edit.lines.append(line)
      edit.after = after
      parts[parts.count - 1] = .edit(edit)
    }
    return parts + lines.dropFirst(end).map(SolutionPart.command)
  }
}

extension Page {
  /// A file with at most this many lines is shown whole.
  private static let longestFile: Int = 20
  private static let contextLines: Int = 2

  mutating func show(_ part: SolutionPart) {
    switch part {
    case .command(let line): commandLine(line)
    case .edit(let edit): show(edit)
    }
  }

  private mutating func show(_ edit: SolutionPart.FileEdit) {
    let path: String = edit.target.path
    let before: [Substring] = edit.before.rows
    let after: [Substring] = edit.after.rows
    if edit.target.host == nil, after.count <= Self.longestFile, !after.contains("EOF") {
      return commandLine("cat > \(path) <<'EOF'\n" + after.joined(separator: "\n") + "\nEOF")
    }
    let place: Text = edit.target.host.map { Text(" on \($0)", "在 \($0) 上") } ?? .none
    say(
      .note,
      Message(
        "Edit the file\(place.english) with `vi \(path)`, so that these lines read:",
        "\(place.chinese)用 `vi \(path)` 编辑文件，把这几行改成："))
    verbatim(.code, Self.excerpt(of: after, changedFrom: before).map { "    \($0)\n" }.joined())
  }

  /// The changed lines with their neighbors, and `...` for each gap.
  private static func excerpt(of after: [Substring], changedFrom before: [Substring]) -> [Substring]
  {
    let difference: CollectionDifference<Substring> = after.difference(from: before)
    var changed: [Int] = []
    for case .insert(let offset, _, _) in difference.insertions { changed.append(offset) }
    let inserted: [Int] = changed
    // Convert each removal's offset to the corresponding index in the new text.
    for (count, removal) in difference.removals.enumerated() {
      guard case .remove(let offset, _, _) = removal else { continue }
      changed.append(inserted.reduce(offset - count) { $1 < $0 ? $0 + 1 : $0 })
    }
    let shown = Set<Int>(changed.flatMap { ($0 - contextLines)...($0 + contextLines) })
    return after.indices.compactMap { index in
      if shown.contains(index) { return after[index] }
      return index == 0 || shown.contains(index - 1) ? "..." : nil
    }
  }
}

extension String {
  fileprivate var rows: [Substring] {
    dropLast(hasSuffix("\n") ? 1 : 0).split(separator: "\n", omittingEmptySubsequences: false)
  }
}
