import Cluster
import Flags
import Tree

struct RepoAddVerb: HelmVerb {
  let path: [String] = ["repo", "add"]
  let usage: String = "[NAME] [URL]"
  let arguments: ClosedRange<Int> = 2...2
  let flags: [FlagSpec] =
    HelmFlags.switches(
      "force-update", "allow-deprecated-repos", "insecure-skip-tls-verify", "pass-credentials",
      "password-stdin")
    + ["ca-file", "cert-file", "key-file", "password", "username", "timeout"].map { FlagSpec($0) }

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let name: String = flags.positional[0]
    let url: String = flags.positional[1]
    if name.contains("/") {
      throw .helm(
        "repository name (\(name)) contains '/', please specify a different name without '/'")
    }
    var file = try RepositoryFile(flags, &system)
    if !flags.bool("force-update"), let old = file.url(of: name) {
      guard old == url else {
        throw .helm("repository name (\(name)) already exists, please specify a different name")
      }
      system.print("\(goQuoted(name)) already exists with the same configuration, skipping")
      return 0
    }
    let repository: ChartRepository = try ChartRepository.connect(to: url, &system)
    system.report(repository.standInNote)
    if let index = file.entries.firstIndex(where: { $0.name == name }) {
      file.entries[index].url = url
    } else {
      file.entries.append((name, url))
    }
    try file.save(&system)
    system.print("\(goQuoted(name)) has been added to your repositories")
    return 0
  }
}

struct RepoListVerb: HelmVerb {
  let path: [String] = ["repo", "list"]
  let aliases: [String] = ["ls"]
  let usage: String = ""
  let arguments: ClosedRange<Int> = 0...0
  let flags: [FlagSpec] = [HelmFlags.output] + HelmFlags.switches("no-headers")

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let output = try HelmOutput(flags)
    let file = try RepositoryFile(flags, &system)
    let items: [Value] = file.entries.map { ["name": .string($0.name), "url": .string($0.url)] }
    if let text = output.encoded(.array(items)) {
      system.print(text)
    } else if items.isEmpty {
      system.printError("no repositories to show")
    } else {
      let header: [[String]] = flags.bool("no-headers") ? [] : [["NAME", "URL"]]
      system.print(HelmOutput.table(header + file.entries.map { [$0.name, $0.url] }))
    }
    return 0
  }
}

struct RepoRemoveVerb: HelmVerb {
  let path: [String] = ["repo", "remove"]
  let aliases: [String] = ["rm"]
  let usage: String = "[REPO1 [REPO2 ...]]"
  let arguments: ClosedRange<Int> = 1...Int.max

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    var file = try RepositoryFile(flags, &system)
    if file.entries.isEmpty { throw .helm("no repositories configured") }
    for name in flags.positional {
      if file.url(of: name) == nil { throw .helm("no repo named \(goQuoted(name)) found") }
      file.entries.removeAll { $0.name == name }
      try file.save(&system)
      system.print("\(goQuoted(name)) has been removed from your repositories")
    }
    return 0
  }
}

struct RepoUpdateVerb: HelmVerb {
  let path: [String] = ["repo", "update"]
  let aliases: [String] = ["up"]
  let usage: String = "[REPO1 [REPO2 ...]]"
  let arguments: ClosedRange<Int> = 0...Int.max
  let flags: [FlagSpec] = [FlagSpec("timeout")]

  func run(_ flags: ParsedFlags, input: String, _ system: inout System) throws(Halt) -> Int32 {
    let file = try RepositoryFile(flags, &system)
    let names: [String] = flags.positional
    if file.entries.isEmpty {
      throw .helm("no repositories found. You must add one before updating")
    }
    if let name = names.first(where: { file.url(of: $0) == nil }) {
      throw .helm("no repositories found matching '\(name)'.  Nothing will be updated")
    }
    try RepositoryFile.refresh(
      file.entries.filter { names.isEmpty || names.contains($0.name) }, &system)
    return 0
  }
}
