import Cluster
import Getopt
import Tree

/// `nsenter` (util-linux). With `-n`, the machine's own tools run in a container's network
/// namespace. With `-m` or `-a`, the command runs in the container.
struct Nsenter: Command {
  let name = "nsenter"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let nsenterArguments = arguments.prefix { $0.hasPrefix("-") || Int($0) != nil }
    let words = arguments.dropFirst(nsenterArguments.count).map(shellQuoted)
    let line: String = words.isEmpty ? "sh" : words.joined(separator: " ")
    if nsenterArguments.count == 1, let network = try namedNamespace(arguments[0], &system) {
      return try NamespaceCommand.run(line, in: network, input: input, &system)
    }
    // A namespace can be named by its file instead: `--net=/proc/1/ns/net`, `-n/proc/1/ns/net`.
    var targeted: [String] = []
    for word in nsenterArguments {
      guard let slash = word.firstIndex(of: "/") else {
        targeted.append(word)
        continue
      }
      let parts: [Substring] = word[slash...].split(separator: "/")
      guard parts.count == 4, parts[0] == "proc", parts[2] == "ns" else {
        throw system.unsimulated("nsenter " + word)
      }
      targeted += [String(word[..<slash].prefix { $0 != "=" }), "-t", String(parts[1])]
    }
    let options = try system.options(
      targeted, of: name, flags: "amnupiC", values: "t",
      long: [
        "target": "t", "all": "a", "mount": "m", "net": "n", "uts": "u", "pid": "p", "ipc": "i",
        "cgroup": "C",
      ])
    guard options.all("t").allSatisfy({ $0 == options["t"] }) else {
      throw system.unsimulated("nsenter with namespaces of several processes")
    }
    let space = options.has("n") ? "net" : "mnt"
    guard let number = try options.number("t") else {
      throw .exit(1, "nsenter: neither filename nor target pid supplied for ns/\(space)")
    }
    guard let target = system.processTable().first(where: { $0.number == number })?.isolation else {
      throw .exit(1, "nsenter: cannot open /proc/\(number)/ns/\(space): No such file or directory")
    }
    guard "amn".contains(where: options.has) else {
      throw system.unsimulated("nsenter without -n, -m or -a")
    }
    var context = system.context
    context.network = (options.has("n") || options.has("a") ? target.network : nil) ?? context.place
    if options.has("m") || options.has("a") { context.place = target.container ?? context.place }
    system.standardInput = input
    return try system.run(line, in: context)
  }

  /// The namespace of `--net=/run/netns/NAME`; nil for any other option.
  private func namedNamespace(_ option: String, _ system: inout System) throws(Halt) -> Place? {
    guard let flag = ["--net=", "-n"].first(where: option.hasPrefix) else { return nil }
    let path: Substring = option.dropFirst(flag.count)
    guard let folder = ["/run/netns/", "/var/run/netns/"].first(where: path.hasPrefix) else {
      return nil
    }
    guard let network = system.networkNamespace(named: String(path.dropFirst(folder.count))) else {
      throw .exit(1, "nsenter: cannot open \(path): No such file or directory")
    }
    guard system.has(.sysAdmin) else {
      throw .exit(1, "nsenter: reassociate to namespace 'ns/net' failed: Operation not permitted")
    }
    return network
  }
}
