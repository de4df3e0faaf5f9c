import Cluster
import Getopt
import Tree

/// `pstree` (psmisc 23.6). It shows no threads, because simulated processes have none.
struct Pstree: Command {
  let name = "pstree"

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.options(
      arguments, of: name, flags: "aAps",
      long: ["arguments": "a", "ascii": "A", "show-pids": "p", "show-parents": "s"])
    guard options.operands.count <= 1, let number = Int(options.operands.first ?? "1") else {
      throw .exit(1, "Usage: pstree [-aAps] [ PID ]")
    }
    let table = system.processTable().sorted { left, right in
      if left.name != right.name { return left.name.precedes(right.name) }
      return left.user != right.user ? left.user < right.user : left.number < right.number
    }
    try system.spend(table.count)
    var root: ProcessEntry? = table.first { $0.number == number }
    if root == nil, number != 0 {
      if options.has("s") { throw .exit(1, "Process \(number) not found.") }
      return 0
    }
    var children: [Int: [ProcessEntry]] = Dictionary(grouping: table, by: { $0.parent })
    while options.has("s"), let child = root,
      let parent = table.first(where: { $0.number == child.parent })
    {
      try system.spend(table.count)
      children[parent.number] = [child]
      root = parent
    }
    let isScreen = system.context.isTerminal && system.outputSink == .screen(.output)
    let width: Int = isScreen ? max(1, system.context.columns) : 132
    // Box-drawing characters need a UTF-8 locale, which machines have and most images lack.
    var isASCII = options.has("A") || !isScreen
    if case .container = system.context.place { isASCII = true }
    var tree = ProcessTree(options: options, isASCII: isASCII, children: children)
    for line in tree.lines(of: root, width: width) {
      system.print(line.count > width ? String(line.prefix(width - 1)) + "+" : line)
    }
    return 0
  }
}

/// Draws processes beside their parents, or with `-a` below them.
private struct ProcessTree {
  let options: Arguments
  let isASCII: Bool
  /// The processes that have not been drawn yet, by parent PID.
  var children: [Int: [ProcessEntry]]

  /// Draws a process and its descendants. A nil `entry` is PID 0, the parent of the processes that
  /// `kubectl exec` starts.
  mutating func lines(of entry: ProcessEntry?, width: Int) -> [String] {
    let head = label(of: entry, width: width)
    let directChildren: [ProcessEntry] = children.removeValue(forKey: entry?.number ?? 0) ?? []
    if directChildren.isEmpty { return [head] }
    var branches: [[String]] = []
    for child in directChildren { branches.append(lines(of: child, width: width - 4)) }
    let isBelow = options.has("a")
    if !isBelow { branches = Self.folded(branches) }
    let indent = String(repeating: " ", count: isBelow ? 2 : head.count + 1)
    let (only, first, middle, last, bar): (String, String, String, String, String) =
      isASCII ? ("---", "-+-", "|-", "`-", "| ") : ("───", "─┬─", "├─", "└─", "│ ")
    var rows: [String] = isBelow ? [head] : []
    for (index, branch) in branches.enumerated() {
      let isLast = index == branches.count - 1
      var lead: String = indent + (isLast ? last : middle)
      if rows.isEmpty { lead = head + (isLast ? only : first) }
      for line in branch {
        rows.append(lead + line)
        lead = indent + (isLast ? "  " : bar)
      }
    }
    return rows
  }

  private func label(of entry: ProcessEntry?, width: Int) -> String {
    var text: String = entry?.name ?? "?"
    let number: String = entry.map { "\($0.number)" } ?? ""
    if options.has("p") { text += options.has("a") ? ",\(number)" : "(\(number))" }
    guard options.has("a"), let command = entry?.command else { return text }
    if entry?.target == ProcessEntry.Target.kernel, command.hasPrefix("[") { return "(\(text))" }
    let words: [Substring] = command.split(separator: " ")
    for index in words.indices.dropFirst() {
      let longer = "\(text) \(words[index])"
      let room: Int = index == words.count - 1 ? width : width - 4
      if longer.count >= room { return text + " ..." }
      text = longer
    }
    return text
  }

  /// Merges identical branches into one, as `2*[name]`. The bracket closes on each line of the
  /// branch.
  private static func folded(_ branches: [[String]]) -> [[String]] {
    var counts: [[String]: Int] = [:]
    for branch in branches { counts[branch, default: 0] += 1 }
    return branches.compactMap { (branch: [String]) -> [String]? in
      guard let count = counts.removeValue(forKey: branch) else { return nil }
      if count == 1 { return branch }
      let opening = "\(count)*["
      let indent = String(repeating: " ", count: opening.count)
      return branch.indices.map { "\($0 == 0 ? opening : indent)\(branch[$0])]" }
    }
  }
}
