import Cluster
import Files

/// `apt-get`, `apt` and `apk`: they install what the model has. Programs that small images lack (`SystemPackage`) are files
/// from then on; of all others installing tells only which package brings what.
struct Packages: Command {
  let name: String

  private static let known = [
    "curl", "wget", "jq", "iputils-ping", "iputils", "dnsutils", "bind-tools", "bind9-dnsutils",
    "iproute2", "net-tools", "netcat-openbsd", "procps", "vim", "nano", "tcpdump", "less",
    "traceroute", "iptables", "bash", "busybox-extras", "ca-certificates", "coreutils", "findutils",
    "grep", "sed", "gawk", "redis-tools", "postgresql-client", "stress",
    // Compilers and their like: what is built with them is in the model already.
    "build-base", "build-essential", "cmake", "g++", "gcc", "linux-headers", "make", "pkg-config",
    "python3", "python3-pip", "python3-venv", "py3-pip", "nodejs", "npm", "yarn", "openssl",
    "gnupg", "gnupg2", "lsb-release", "software-properties-common", "unzip", "zip", "xz-utils",
    "sqlite", "sqlite3", "default-mysql-client", "mariadb-client", "mysql-client", "openssh-client",
    "supervisor", "sudo", "tree", "lsof", "psmisc", "telnet", "inetutils-telnet", "iputils-arping",
    "netcat", "netcat-traditional", "vim-tiny", "openssh", "bsdextrautils", "file", "tini",
    "dumb-init",
    "git", "tar", "tzdata", "passwd", "shadow", "apt-transport-https",
  ]

  private static let lists = """
    Get:1 http://deb.debian.org/debian bookworm InRelease [151 kB]
    Get:2 http://deb.debian.org/debian bookworm-updates InRelease [55.4 kB]
    Get:3 http://deb.debian.org/debian-security bookworm-security InRelease [48.0 kB]
    Get:4 http://deb.debian.org/debian bookworm/main amd64 Packages [8791 kB]
    Fetched 9045 kB in 1s (7842 kB/s)
    Reading package lists... Done
    """

  private static let ubuntuLists = """
    Get:1 http://archive.ubuntu.com/ubuntu noble InRelease [256 kB]
    Get:2 http://security.ubuntu.com/ubuntu noble-security InRelease [126 kB]
    Get:3 http://archive.ubuntu.com/ubuntu noble-updates InRelease [126 kB]
    Get:4 http://archive.ubuntu.com/ubuntu noble/main amd64 Packages [1808 kB]
    Fetched 2316 kB in 1s (2104 kB/s)
    Reading package lists... Done
    """

  /// Libraries count as known: they do nothing by themselves.
  private static func isKnown(_ package: String) -> Bool {
    known.contains(package) || package.hasSuffix("-dev") || package.hasPrefix("lib")
  }

  func run(
    _ arguments: [String], input: String, _ system: inout System
  ) throws(Halt) -> Int32 {
    let isAlpine = system.imageBase == .alpine
    guard isAlpine == (name == "apk"), system.imageBase != .busybox else {
      throw .exit(127, "sh: \(name): not found")
    }
    if case .container = system.context.place, system.fileUser.user != 0 {
      throw .exit(
        isAlpine ? 99 : 100,
        isAlpine
          ? "ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied"
          : "E: Could not open lock file /var/lib/dpkg/lock-frontend - open (13: Permission denied)\nE: Unable to acquire the dpkg frontend lock (/var/lib/dpkg/lock-frontend), are you root?"
      )
    }
    let words = arguments.filter { !$0.hasPrefix("-") }
    guard let verb = words.first else { throw .exit(1, "\(name): no command") }
    switch verb {
    case "update":
      system.print(
        isAlpine
          ? "fetch https://dl-cdn.alpinelinux.org/alpine/v3.22/main/x86_64/APKINDEX.tar.gz\nOK: 25413 distinct packages available"
          : system.imageBase == .ubuntu ? Self.ubuntuLists : Self.lists)
      if !isAlpine {
        system.makeFolder("/var/lib/apt")
        system.writeFile(PackageFiles.lists, KubernetesPackages.series(&system) ?? "")
      }
      return 0
    case "install", "add":
      var names = Array(words.dropFirst())
      if let packages = system.packages() {
        let own = names.filter { name in
          packages.items.contains { name.split(separator: "=").first == $0.name[...] }
        }
        if !own.isEmpty {
          try KubernetesPackages.install(
            own, allowsHeld: arguments.contains("--allow-change-held-packages"), &system)
        }
        names.removeAll { own.contains($0) }
        if names.isEmpty { return 0 }
      }
      return try install(names, isAlpine, &system)
    case "upgrade", "clean", "autoremove", "remove", "purge", "del": return 0
    default:
      throw .exit(
        100, isAlpine ? "ERROR: '\(verb)' is not an apk command." : "E: Invalid operation \(verb)")
    }
  }

  private func install(
    _ packages: [String], _ isAlpine: Bool, _ system: inout System
  ) throws(Halt) -> Int32 {
    // Images bring no lists of packages: without `update` none is found.
    var hasLists = isAlpine
    if case .text? = system.known(PackageFiles.lists) { hasLists = true }
    let (base, isContainer) = (system.imageBase, system.machineName == nil)
    func server(_ package: String) -> ServerPackage? {
      isContainer ? ServerPackage(package, on: base) : nil
    }
    let missing = packages.filter { !hasLists || !Self.isKnown($0) && server($0) == nil }
    guard missing.isEmpty else {
      if isAlpine {
        let lines = missing.map { "  \($0) (no such package):\n    required by: world[\($0)]" }
        throw .exit(
          Int32(min(missing.count, 99)),
          "ERROR: unable to select packages:\n" + lines.joined(separator: "\n"))
      }
      let lines = missing.map { "E: Unable to locate package \($0)" }
      system.print("Reading package lists... Done\nBuilding dependency tree... Done")
      throw .exit(100, lines.joined(separator: "\n"))
    }
    var new: [String] = []
    for package in packages {
      if let server = server(package) {
        if system.hasServer(server.programs[0]) { continue }
        for path in server.programs { try bring(path, &system) }
        for (path, text) in server.files {
          system.makeFolders(FilePath.split(path).folder)
          if system.known(path) == .removed { system.writeFile(path, text) }
        }
      }
      let programs = SystemPackage.find(package, on: base).flatMap(\.programs)
      let missing = programs.filter { !system.hasPackaged($0) }
      if programs.isEmpty || !missing.isEmpty { new.append(package) }
      for program in missing { try bring(SystemPackage.path(of: program), &system) }
    }
    if isAlpine {
      for (place, package) in new.enumerated() {
        system.print("(\(place + 1)/\(new.count)) Installing \(package)")
      }
      if !new.isEmpty { system.print("Executing busybox-1.37.0-r18.trigger") }
      system.print("OK: \(8 + 4 * new.count) MiB in \(16 + new.count) packages")
    } else {
      system.print(
        "Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done"
      )
      for package in packages where !new.contains(package) {
        system.print("\(package) is already the newest version.")
      }
      if !new.isEmpty {
        system.print(
          "The following NEW packages will be installed:\n  \(new.joined(separator: " "))")
      }
      system.print(
        "0 upgraded, \(new.count) newly installed, 0 to remove and 0 not upgraded.")
      for package in new { system.print("Setting up \(package) ...") }
    }
    return 0
  }

  /// Puts a program where it can be found.
  private func bring(_ path: String, _ system: inout System) throws(Halt) {
    system.makeFolders(FilePath.split(path).folder)
    if let problem = system.writeFile(path, "\u{7F}ELF") {
      throw .exit(100, "E: \(path): \(problem.text)")
    }
    _ = system.changeNode(at: path) { $0.mode = 0o755 }
  }
}
