import Cluster
import Flags
import Sites
import Tree
import Wire

extension KubectlSession {
  /// The texts behind the paths of `-f`, in the order of the line (client-go's `Builder.FilenameParam`).
  ///
  /// A folder stands for its files in byte order, with those of its folders under `-R`. A path that does not
  /// exist ends the program before anything is done; a file that cannot be read is one problem among others.
  mutating func manifestTexts(
    _ flags: ParsedFlags
  ) throws(Halt) -> (texts: [(source: String, text: String)], problems: [Problem]) {
    var texts: [(source: String, text: String)] = []
    var errors: [Problem] = []
    var problems: [Problem] = []
    for path in flags.list("filename") {
      if path == "-" {
        texts.append(("STDIN", input))
      } else if path.hasPrefix("http://") || path.hasPrefix("https://") {
        if let error = try system.goDialError(for: path) {
          errors.append(.message("Get \(goQuoted(path)): \(error)"))
          continue
        }
        if let text = system.ownPages[path] {
          texts.append((path, text))
          continue
        }
        let answer = Sites.get(path)
        if case .page(let text) = answer {
          system.report(PathLimitations.example(at: path))
          texts.append((path, text))
          continue
        }
        if !Sites.isComplete(URLParts(path).host) {
          system.report(URLLimitations.note(for: path))
          errors.append(.message("unable to read URL \(goQuoted(path))"))
        } else {
          errors.append(
            .message(
              "unable to read URL \(goQuoted(path)), server reported 404 Not Found, status code=404"
            ))
        }
      } else {
        switch try system.find(path) {
        case .text(let text): texts.append((path, text))
        case .missing(let reason) where reason.isMissing:
          system.explain(
            .missingFile(path, in: system.session.folder, namedBy: .flag("--filename")))
          errors.append(.message("the path \(goQuoted(path)) does not exist"))
        case .missing(let reason): problems.append(.message("open \(path): \(reason)"))
        case .folder:
          try system.walking(path, for: .reading) { system throws(Halt) in
            try Self.readFolder(path, flags.bool("recursive"), &texts, &problems, &system)
          }
          if texts.isEmpty, errors.isEmpty, problems.isEmpty {
            errors.append(
              .message(
                "error reading [\(path)]: recognized file extensions are [.json .yaml .yml]"))
          }
        }
      }
    }
    if let halt = Problem.halt(errors) { throw halt }
    return (texts, problems)
  }

  private static func readFolder(
    _ folder: String, _ isRecursive: Bool, _ texts: inout [(source: String, text: String)],
    _ problems: inout [Problem], _ system: inout System
  ) throws(Halt) {
    let entries = try system.entries(in: folder).filter { entry in
      entry.isFolder || [".json", ".yaml", ".yml"].contains { entry.name.hasSuffix($0) }
    }
    try system.prefetch(entries.filter { !$0.isFolder }.map { joined(folder, $0.name) })
    for (name, isFolder) in entries {
      let path = joined(folder, name)
      if isFolder {
        if isRecursive { try readFolder(path, true, &texts, &problems, &system) }
        continue
      }
      switch try system.find(path) {
      case .text(let text): texts.append((path, text))
      case .missing(let reason): problems.append(.message("open \(path): \(reason)"))
      case .folder: continue
      }
    }
  }

  /// As Go's `filepath.Join`, for a folder as the line names it.
  private static func joined(_ folder: String, _ name: String) -> String {
    var parts: [Substring] = []
    for part in folder.split(separator: "/") where part != "." {
      if part == "..", let last = parts.last, last != ".." {
        parts.removeLast()
      } else if part != ".." || !folder.hasPrefix("/") {
        parts.append(part)
      }
    }
    let root = folder.hasPrefix("/") ? "/" : ""
    return root + (parts + [Substring(name)]).joined(separator: "/")
  }
}

extension String {
  /// True when this system error means that the path does not exist.
  fileprivate var isMissing: Bool { isEmpty || lowercased() == "no such file or directory" }
}
