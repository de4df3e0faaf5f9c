import Cluster
import Files
import Flags
import Resources
import Tree

/// Executables named `kubectl-NAME` in `PATH`, which add commands to kubectl.
enum Plugins {
  typealias File = (path: String, name: String, isExecutable: Bool)

  /// Runs the plugin whose name matches the most leading arguments. Returns its exit code, or nil
  /// if no plugin matches. Plugins cannot replace a built-in command, and can extend only `create`.
  static func run(
    _ line: [String], _ found: CommandTree<any Verb>.Match, input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32? {
    guard let word = found.firstArgument, word != "help",
      found.path.isEmpty || found.path == ["create"] && found.arguments.first == word
    else { return nil }
    // A file name is too short to hold more than 128 words.
    let words: [String] = line.prefix(128).prefix { !$0.hasPrefix("-") }.map {
      $0.replacing("-", with: "_")
    }
    if words.isEmpty {
      throw .failure("Error: flags cannot be placed before plugin name: \(line[0])")
    }
    let installed: [File] = try search(&system).files
    for count in (found.path.count..<words.count).reversed().map({ $0 + 1 }) {
      let name: String = "kubectl-" + words.prefix(count).joined(separator: "-")
      if let file = installed.first(where: { $0.name == name && $0.isExecutable }) {
        let command: [String] =
          ["env", "-i"] + system.session.environmentLines + [file.path] + line.dropFirst(count)
        let start: String = "cd \(shellQuoted(system.session.folder)) && "
        system.standardInput = input
        return try system.run(
          start + command.map(shellQuoted).joined(separator: " "), in: system.context)
      }
    }
    return nil
  }

  /// Returns the `kubectl-*` files in `PATH` order, and the `PATH` folders that do not exist.
  static func search(_ system: inout System) throws(Halt) -> (files: [File], missing: [String]) {
    var files: [File] = []
    var missing: [String] = []
    var seen: Set<Substring> = []
    for entry in (system.session.environment["PATH"] ?? "").split(separator: ":")
    where seen.insert(entry).inserted {
      try system.spend(20)
      let folder = String(entry)
      var names: [String]? = system.names(in: folder)
      // Only the home folder is backed by the real disk. System folders are simulated.
      if (system.absolute(folder) + "/").hasPrefix(ShellSession.home + "/") {
        let entries: [String] = try system.entries(in: folder).filter { !$0.isFolder }.map(\.name)
        if !entries.isEmpty { names = entries }
      }
      if names == nil, !ProgramSearch.defaultPath.split(separator: ":").contains(entry) {
        missing.append(folder)
      }
      for name in (names ?? []).filter({ $0.hasPrefix("kubectl-") }).sortedByBytes() {
        let path: String = FilePath.absolute(name, in: system.absolute(folder))
        let node: FileNode? = try? system.node(at: path).get()
        if node?.isFolder == true { continue }
        var mode: UInt16? = node?.mode
        if mode == nil { mode = try system.diskModes(in: folder)[name] }
        files.append((path, name, (mode ?? 0) & 0o111 != 0))
      }
    }
    return (files, missing)
  }
}

/// `kubectl plugin list`.
struct PluginListVerb: Verb {
  let path: [String] = ["plugin", "list"]
  let flags: [FlagSpec] = [FlagSpec("name-only", nil, .bool)]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let (files, missing) = try Plugins.search(&kubectl.system)
    for folder in missing {
      kubectl.warn(
        "Unable to read directory \(goQuoted(folder)) from your PATH: open \(folder): no such file or directory. Skipping..."
      )
    }
    if files.isEmpty { throw kubectl.fail("unable to find any kubectl plugins in your PATH") }
    kubectl.print("The following compatible plugins are available:\n")
    var firstPathByName: [String: String] = [:]
    var warningCount: Int = 0
    func warn(_ text: String) {
      kubectl.warn("  - warning: " + text)
      warningCount += 1
    }
    for (path, name, isExecutable) in files {
      kubectl.print(flags.bool("name-only") ? name : path)
      if !isExecutable {
        warn("\(path) identified as a kubectl plugin, but it is not executable")
      }
      if let earlier = firstPathByName[name] {
        warn("\(path) is overshadowed by a similarly named plugin: \(earlier)")
      } else {
        firstPathByName[name] = path
      }
      let builtIn: [String] = Kubectl.find(name.split(separator: "-").dropFirst().map(String.init))
        .path
      if !builtIn.isEmpty {
        warn("\(name) overwrites existing command: \"kubectl \(builtIn.joined(separator: " "))\"")
      }
    }
    if warningCount == 0 { return 0 }
    throw kubectl.fail(
      warningCount == 1
        ? "one plugin warning was found" : "\(warningCount) plugin warnings were found")
  }
}
