import Cluster
import Sites

/// `git clone` of the few repositories that the model has.
struct Git: Command {
  let name = "git"
  let isInContainers = false

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    if arguments.first == "--version" {
      system.print("git version 2.39.5")
      return 0
    }
    if arguments.first == "--help" {
      system.print("usage: git [--version] [--help] clone <repository> [<directory>]")
      return 0
    }
    let words = arguments.filter { !$0.hasPrefix("-") }
    guard words.first == "clone", words.count > 1 else {
      throw .exit(
        1,
        system.context.language == .english
          ? "kubestep: of git the model knows 'git clone' of \(Sites.repositories.joined(separator: ", "))"
          : "kubestep：这里的 git 只支持 'git clone'，可用的仓库：\(Sites.repositories.joined(separator: "、"))")
    }
    let address = words[1]
    var name = String(address.split(separator: "/").last ?? "")
    if name.hasSuffix(".git") { name = String(name.dropLast(4)) }
    let folder = words.count > 2 ? words[2] : name
    if system.names(in: folder)?.isEmpty == false {
      throw .exit(
        128,
        "fatal: destination path '\(folder)' already exists and is not an empty directory.")
    }
    system.printError("Cloning into '\(folder)'...")
    guard let files = Sites.repository(address) else {
      let known = Sites.repositories
      throw .exit(
        128,
        "fatal: repository '\(address)/' not found\n"
          + (system.context.language == .english
            ? "kubestep: the model has \(known.joined(separator: ", "))"
            : "kubestep：这里可用的仓库：\(known.joined(separator: "、"))"))
    }
    system.makeFolder(folder)
    for (path, text) in files {
      var here = folder
      for part in path.split(separator: "/").dropLast() {
        here += "/" + part
        system.makeFolder(here)
      }
      system.writeFile(folder + "/" + path, text)
    }
    return 0
  }
}
