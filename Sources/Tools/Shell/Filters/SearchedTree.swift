import Cluster
import Files
import Getopt
import Patterns
import Tree

/// The files that grep searches. On the real disk, `-r` reads only the files that contain a match.
struct SearchedTree {
  private let options: Arguments
  private let name: String
  /// The query for the real disk: a syntax letter, `i` or `-` for case folding, and the patterns.
  private let search: String
  /// The contents of the disk's files, by absolute path; nil for one that the read policy leaves out.
  private var diskTexts: [String: String?] = [:]

  init(_ options: Arguments, name: String, patterns: [String]) {
    self.options = options
    self.name = name
    let isFixed: Bool = options.has("F") || name == "fgrep"
    let syntax: String =
      if isFixed {
        "F"
      } else if options.has("P") {
        "P"
      } else if options.has("E") || name == "egrep" {
        "E"
      } else {
        "G"
      }
    // The empty pattern selects every file, which `-v` needs.
    search =
      syntax + (options.has("i") ? "i" : "-")
      + (options.has("v") ? "" : patterns.joined(separator: "\n"))
  }

  /// True for a file that `--include` (`+` in `Grep`'s options) or `--exclude` (`!`) rules out.
  func excludes(_ path: String) -> Bool {
    matches(path, "!") || options.has("+") && !matches(path, "+")
  }

  mutating func files(_ operands: [String], _ system: inout System) throws(Halt) -> [String] {
    var files: [String] = []
    for root in operands {
      let disk: DiskSurvey = try system.survey([root], depth: .max, search: search) {
        matches($0, "/")
      }
      guard disk.unsearched.allSatisfy({ excludes($0) || system.simulatedFile($0) != nil }) else {
        throw system.refuse(DiskQuery.searchLimit)
      }
      let found: [String] = try descendants(of: root, disk, &system)
      files += found
      var pathsToRead: [String] = []
      for path in found where path != root && !excludes(path) && system.simulatedFile(path) == nil {
        diskTexts[system.absolute(path)] = ""
        if (try? system.node(at: path, or: disk).get())?.size != 0 { pathsToRead.append(path) }
      }
      try system.traversing(root, for: .copying) { system throws(Halt) in
        try system.prefetch(pathsToRead)
        for path in pathsToRead {
          let text: String? = if let text = try system.find(path).text { text } else { nil }
          diskTexts[system.absolute(path)] = .some(text)
        }
      }
    }
    return files
  }

  func texts(_ files: [String], input: Bytes, _ system: inout System) throws(Halt) -> FilterInput {
    if files.isEmpty { return try FilterInput([], input: input, of: name, &system) }
    var texts = FilterInput()
    for file in files {
      if let known = diskTexts[system.absolute(file)] {
        if let known { texts.all.append((file, known.bytes)) }
        continue
      }
      let read = try FilterInput([file], input: input, of: name, &system)
      texts.all += read.all
      texts.hasFailed = texts.hasFailed || read.hasFailed
    }
    return texts
  }

  private func descendants(of path: String, _ disk: DiskSurvey, _ system: inout System) throws(Halt)
    -> [String]
  {
    try system.spend(20)
    guard let names = system.names(in: path, or: disk) else { return [path] }
    if path != ".", matches(path, "/") { return [] }
    var files: [String] = []
    for name in names {
      let inner: String = FilePath.joined(path, name)
      guard !system.isLink(inner) || options.has("R") && system.simulatedFile(inner) != .folder,
        !system.isEndlessDevice(inner)
      else { continue }
      files += try descendants(of: inner, disk, &system)
    }
    return files
  }

  /// True if one of an option's globs matches the last component of the path.
  private func matches(_ path: String, _ option: Character) -> Bool {
    options.all(option).contains { Glob($0).matches(FilePath.split(path).name) }
  }
}
