import Cluster
import Flags
import Sites
import Tree
import Wire

extension KubectlSession {
  /// Reads the files, URLs and standard input that `-f` names, in command-line order (client-go's
  /// `Builder.FilenameParam`).
  ///
  /// A folder expands to its files in byte order, including subfolders with `-R`. A nonexistent
  /// path fails the whole command, whereas an unreadable file only adds to `problems`.
  mutating func manifestTexts(
    _ flags: ParsedFlags
  ) throws(Halt) -> (texts: [(source: String, text: String)], problems: [Problem]) {
    var texts: [(source: String, text: String)] = []
    var fatalErrors: [Problem] = []
    var problems: [Problem] = []
    for path in flags.list("filename") {
      if path == "-" {
        texts.append(("STDIN", input.text))
      } else if path.hasPrefix("http://") || path.hasPrefix("https://") {
        if let error = try system.goDialError(for: path) {
          fatalErrors.append(.message("Get \(goQuoted(path)): \(error)"))
          continue
        }
        // Nothing is downloaded. A URL is one of this world's own pages, or one of the built-in
        // copies of public pages in `Sites`.
        if let text = system.ownPages[path] {
          texts.append((path, text))
          continue
        }
        let response = Sites.get(path)
        if case .page(let text) = response {
          system.report(PathLimitations.example(at: path))
          texts.append((path, text))
          continue
        }
        // A 404 is certain only if all of the host's pages are simulated.
        if !Sites.isComplete(URLParts(path).host) {
          system.report(URLLimitations.note(for: path))
          fatalErrors.append(.message("unable to read URL \(goQuoted(path))"))
        } else {
          fatalErrors.append(
            .message(
              "unable to read URL \(goQuoted(path)), server reported 404 Not Found, status code=404"
            ))
        }
      } else {
        switch try system.find(path) {
        case .bytes(let bytes): texts.append((path, bytes.text))
        case .missing(let reason) where reason.isMissing:
          system.explain(
            .missingFile(path, in: system.session.folder, namedBy: .flag("--filename")))
          fatalErrors.append(.message("the path \(goQuoted(path)) does not exist"))
        case .missing(let reason): problems.append(.message("open \(path): \(reason)"))
        case .folder:
          try system.traversing(path, for: .reading) { system throws(Halt) in
            try Self.readFolder(path, flags.bool("recursive"), &texts, &problems, &system)
          }
          if texts.isEmpty, fatalErrors.isEmpty, problems.isEmpty {
            fatalErrors.append(
              .message(
                "error reading [\(path)]: recognized file extensions are [.json .yaml .yml]"))
          }
        }
      }
    }
    if let halt = Problem.halt(fatalErrors) { throw halt }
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
      case .bytes(let bytes): texts.append((path, bytes.text))
      case .missing(let reason): problems.append(.message("open \(path): \(reason)"))
      case .folder: continue
      }
    }
  }

  /// Joins and cleans a path like Go's `filepath.Join`. A relative folder stays relative.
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
