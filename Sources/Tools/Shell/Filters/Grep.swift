import Cluster
import Files
import Getopt
import Patterns
import Tree

/// `grep`, `egrep` and `fgrep`: print the lines that match a pattern (GNU grep 3.8).
struct Grep: IncrementalCommand {
  var name = "grep"

  /// Options that have only a long name use the placeholder letters `+`, `!` and `/`.
  private static let long: [String: Character] = [
    "ignore-case": "i", "invert-match": "v", "count": "c", "line-number": "n",
    "extended-regexp": "E", "fixed-strings": "F", "only-matching": "o", "word-regexp": "w",
    "quiet": "q", "silent": "q", "after-context": "A", "before-context": "B", "context": "C",
    "regexp": "e", "max-count": "m", "files-with-matches": "l", "no-filename": "h",
    "with-filename": "H", "line-regexp": "x", "recursive": "r", "basic-regexp": "G",
    "include": "+", "exclude": "!", "exclude-dir": "/",
  ]

  private func parse(_ arguments: [String]) -> Arguments {
    // `-2` is two lines of context.
    let words = arguments.map { word in
      word.count > 1 && word.hasPrefix("-") && word.dropFirst().allSatisfy(\.isWholeNumber)
        ? "-C" + word.dropFirst() : word
    }
    return Arguments(
      words, for: name, flags: "ivcnEFPowqlLhHxsrRGzaI", values: "ABCem+!/", long: Self.long)
  }

  /// The compiled search patterns.
  private struct Search {
    var expressions: [Regex] = []
    let isWord: Bool
    let isLine: Bool

    func match(
      _ line: [Unicode.Scalar], from: Int, _ effort: inout Effort
    ) -> (start: Int, end: Int)? {
      var best: (start: Int, end: Int)?
      for expression in expressions {
        var index = from
        while let found = expression.match(line, from: index, &effort) {
          if isWord, !isWholeWord(found, line) || isLine && found[1] - found[0] != line.count {
            index = found[0] + 1
            continue
          }
          if isLine, found[0] != 0 || found[1] != line.count { break }
          let isBetter = best.map {
            found[0] < $0.start || (found[0] == $0.start && found[1] > $0.end)
          }
          if isBetter ?? true {
            best = (found[0], found[1])
          }
          break
        }
      }
      return best
    }

    private func isWholeWord(_ found: [Int], _ line: [Unicode.Scalar]) -> Bool {
      let before = found[0] > 0 && CharacterClass.word.contains(line[found[0] - 1])
      let after = found[1] < line.count && CharacterClass.word.contains(line[found[1]])
      return !before && !after
    }
  }

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let options = try system.checked(parse(arguments), of: name, status: 2, ignored: "z")
    var operands = options.operands
    var patterns = options.all("e")
    if patterns.isEmpty {
      guard !operands.isEmpty else {
        throw .exit(
          2,
          "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.")
      }
      patterns = [operands.removeFirst()]
    }
    let search = try compile(patterns, options, &system)
    let isRecursive: Bool = options.has("r") || options.has("R")
    var tree = SearchedTree(options, name: name, patterns: patterns)
    var files: [String] = operands
    if isRecursive { files = try tree.files(operands.isEmpty ? ["."] : operands, &system) }
    let hasSeveral: Bool = operands.count > 1 || files != operands
    if isRecursive, operands.isEmpty { files = files.map { String($0.trimmingPrefix("./")) } }
    files.removeAll(where: tree.excludes)
    if files.isEmpty, isRecursive || !operands.isEmpty { return 1 }
    let errorSink: Sink = system.errorSink
    if options.has("s") { system.errorSink = .nowhere }
    defer { system.errorSink = errorSink }
    let texts = try tree.texts(files, input: input, &system)
    let isNamed = options.has("H") || hasSeveral && !options.has("h")
    var hasMatch = false
    for (file, bytes) in texts.all {
      let label = file == "-" ? "(standard input)" : file
      let found = try report(
        Lines.split(bytes.text), search, options, isNamed ? label : "", label,
        followsMatch: hasMatch,
        &system)
      hasMatch = hasMatch || found
    }
    if texts.hasFailed, !(options.has("q") && hasMatch) { return 2 }
    return hasMatch ? 0 : 1
  }

  private func compile(_ patterns: [String], _ options: Arguments, _ system: inout System)
    throws(Halt) -> Search
  {
    if system.imageBase.isBusybox {
      if options.has("P") { throw .exit(2, "grep: invalid option -- 'P'") }
      if let option = options.options.first(where: { "+!/".contains($0.letter) }) {
        let word: String =
          switch option.letter {
          case "+": "include"
          case "!": "exclude"
          default: "exclude-dir"
          }
        throw .exit(2, "grep: unrecognized option '--\(word)'")
      }
    }
    let syntax: Expression.Syntax =
      if options.has("P") {
        .perl
      } else if options.has("E") || name == "egrep" {
        .extended
      } else {
        .basic
      }
    var search = Search(isWord: options.has("w"), isLine: options.has("x"))
    for pattern in patterns.flatMap({ Lines.parts($0) }) {
      if syntax == .perl,
        let feature = ["\\K", "\\Q", "(?<=", "(?<!"].first(where: { pattern.contains($0) })
      {
        throw system.unsimulated("grep -P " + feature, status: 2)
      }
      do throws(Expression.Failure) {
        search.expressions.append(
          options.has("F") || name == "fgrep"
            ? try Regex(literal: pattern, foldsCase: options.has("i"))
            : try Regex(pattern, syntax, foldsCase: options.has("i")))
      } catch {
        if let limit = error.limit { throw system.refuse(limit) }
        if error.hasBackReference {
          system.note("\(name) with back-references")
        }
        throw .exit(2, "\(name): \(error.message)")
      }
    }
    return search
  }

  /// Prints the results for one file, and returns whether any line matched.
  /// - Parameter label: the prefix of each output line; empty for none.
  /// - Parameter followsMatch: true if an earlier file matched, so context output starts with `--`.
  private func report(
    _ lines: [String], _ search: Search, _ options: Arguments, _ label: String, _ file: String,
    followsMatch: Bool, _ system: inout System
  ) throws(Halt) -> Bool {
    let limit = try options.number("m") ?? .max
    let context = try options.number("C") ?? 0
    let before = try options.number("B") ?? context
    let after = try options.number("A") ?? context
    if let wrong = [after, before].first(where: { $0 < 0 }) {
      throw .exit(2, "grep: \(wrong): invalid context length argument")
    }
    var count = 0
    var lastPrinted = -1
    var contextLeft = 0
    func prefix(_ number: Int, _ separator: String) -> String {
      (label.isEmpty ? "" : label + separator)
        + (options.has("n") ? "\(number + 1)\(separator)" : "")
    }
    let isSilent = options.has("c") || options.has("l") || options.has("q") || options.has("L")
    var linesRead: Int = 0
    defer {
      if options.has("q") || options.has("m") {
        system.noteEarlyExit(isReached: linesRead < lines.count)
      }
    }
    for (number, line) in lines.enumerated() where count < limit || contextLeft > 0 {
      linesRead += 1
      let scalars = Array(line.unicodeScalars)
      try system.spend(bytes: line.utf8.count)
      let found = search.match(scalars, from: 0, &system.effort)
      guard (found != nil) != options.has("v"), count < limit else {
        if contextLeft > 0, !isSilent, !options.has("o") {
          system.print(prefix(number, "-") + line)
          lastPrinted = number
          contextLeft -= 1
        }
        continue
      }
      count += 1
      if options.has("q") { return true }
      if isSilent { continue }
      if options.has("o") {
        if !options.has("v") { printParts(scalars, search, prefix(number, ":"), &system) }
        continue
      }
      let start = max(lastPrinted + 1, number - before)
      if before + after > 0, lastPrinted >= 0 ? start > lastPrinted + 1 : followsMatch {
        system.print("--")
      }
      for index in start..<number { system.print(prefix(index, "-") + lines[index]) }
      system.print(prefix(number, ":") + line)
      lastPrinted = number
      contextLeft = after
    }
    if options.has("c") { system.print((label.isEmpty ? "" : label + ":") + String(count)) }
    if options.has("l"), count > 0 { system.print(file) }
    if options.has("L"), count == 0 { system.print(file) }
    return count > 0
  }

  private func printParts(
    _ line: [Unicode.Scalar], _ search: Search, _ prefix: String, _ system: inout System
  ) {
    var index = 0
    while index <= line.count, let found = search.match(line, from: index, &system.effort) {
      if found.end > found.start {
        system.print(prefix + String(scalars: line[found.start..<found.end]))
      }
      index = max(found.end, found.start + 1)
    }
  }

  func progress(_ arguments: [String], input: Bytes) -> FilterProgress? {
    guard let options = parse(arguments).valid, !options.has("c"), !options.has("L") else {
      return nil
    }
    return options.has("q") || options.has("m") ? nil : .wantsMore
  }
}
