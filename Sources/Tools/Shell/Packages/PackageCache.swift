import Cluster
import Getopt
import Tree

/// `apt-cache madison` and `apt-cache policy`: list the available versions of a Kubernetes package.
struct PackageCache: Command {
  let name = "apt-cache"
  let isInContainers = false

  func run(
    _ arguments: [String], input: Bytes, _ system: inout System
  ) throws(Halt) -> Int32 {
    let packages = try system.requiredPackages(for: name)
    if let verb = arguments.first, FlagTables.shell["apt-cache"].contains(verb) {
      throw system.unsimulated("apt-cache " + verb)
    }
    for word in arguments.dropFirst() {
      guard let item = packages[word] else {
        if RealPackages.exists(word, isAlpine: false) {
          throw system.unsimulated("apt-cache \(arguments[0]) \(word)")
        }
        throw .exit(arguments[0] == "madison" ? 0 : 100, "N: Unable to locate package \(word)")
      }
      let versions = KubernetesPackages.table(word, &system)
      switch arguments.first {
      case "madison": system.print(versions.joined(separator: "\n"))
      case "policy":
        let newest = KubernetesPackages.releases(&system).first.map(InstalledPackages.version)
        system.print(
          "\(word):\n  Installed: \(item.version)\n  Candidate: \(newest ?? item.version)")
      default: throw .exit(100, "E: Invalid operation \(arguments.first ?? "")")
      }
    }
    return 0
  }
}
