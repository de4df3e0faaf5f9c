import Files
import Resources
import Tree

/// The per-process files of `/proc` (proc(5)), generated when they are read.
struct ProcFiles: FileLayer {
  let shared: Shared<World>
  let place: ProcessContext.Place
  private var world: World { shared.wrappedValue }

  subscript(path: String) -> FileEntry? {
    let parts = path.split(separator: "/")
    if parts.count > 2, parts[2] == "root" { return root(parts) }
    guard parts.count > 2, let entry = process(parts[1]) else { return nil }
    if parts[2] == "ns" {
      if parts.count == 3 { return .node(.folder) }
      guard let kind = Isolation.Kind.allCases.first(where: { $0.name == parts[3] }) else {
        return nil
      }
      return .node(FileNode(.link("\(kind.name):[\(entry.isolation.inode(kind))]")))
    }
    guard parts.count == 3, let text = text(String(parts[2]), entry) else { return nil }
    return .node(FileNode(.text(text), mode: 0o444, changed: entry.startedAt.unixSeconds))
  }

  func names(in folder: String) -> [String] {
    let parts = folder.split(separator: "/")
    if parts.count > 2, parts[2] == "root", let target = container(of: parts[1]) {
      let inner = "/" + parts.dropFirst(3).joined(separator: "/")
      return world.fileView(at: target).names(in: inner, world.files)
    }
    if folder == "/proc" { return world.processTable(at: place).map { String($0.number) } }
    guard parts.count > 1, process(parts[1]) != nil else { return [] }
    if parts.count == 2 { return ["cgroup", "cmdline", "comm", "environ", "ns", "root", "status"] }
    return parts.count == 3 && parts[2] == "ns" ? Isolation.Kind.allCases.map(\.name) : []
  }

  /// A process by its folder's name. The reader itself is the newest process that runs right here.
  private func process(_ name: Substring) -> ProcessEntry? {
    if let number = Int(name) { return world.processTable(at: place).first { $0.number == number } }
    guard name == "self" else { return nil }
    let own = world.processTable(at: place).filter { ($0.isolation.container ?? place) == place }
    return own.last { $0.target.program != nil } ?? own.first
  }

  /// The files of the container that a process runs in, as a process beside it sees them.
  private func root(_ parts: [Substring]) -> FileEntry? {
    // Limit the depth: a process's own root contains that root again, without end.
    guard parts.count < 40, let target = container(of: parts[1]) else { return nil }
    if parts.count == 3 { return .node(.folder) }
    let path = "/" + parts.dropFirst(3).joined(separator: "/")
    return world.fileView(at: target).node(at: path, world.files).map { .node($0) }
  }

  private func container(of name: Substring) -> ProcessContext.Place? {
    process(name)?.isolation.container
  }

  private func text(_ name: String, _ entry: ProcessEntry) -> String? {
    let words = entry.command.split(separator: " ")
    switch name {
    case "comm": return entry.name + "\n"
    // A container has a cgroup namespace of its own.
    case "cgroup":
      return "0::\(entry.isolation.container == place ? "/" : entry.isolation.cgroup)\n"
    case "environ":
      let variables = entry.isolation.container.map(world.variables) ?? StringMap()
      return variables.map { "\($0.key)=\($0.value)\0" }.joined()
    case "cmdline": return words.map { $0 + "\0" }.joined()
    case "status": return status(entry)
    default: return nil
    }
  }

  private func status(_ entry: ProcessEntry) -> String {
    let user = world.fileUser(at: place)
    let group = entry.user == 0 ? 0 : user.group
    let bounds = world.fileUser(at: entry.isolation.container ?? place).bounds.rawValue
    let own = entry.user == 0 ? bounds : 0
    func hex(_ mask: UInt64) -> String {
      let digits = String(mask, radix: 16)
      return String(repeating: "0", count: 16 - digits.count) + digits
    }
    let numbers = { (number: Int64) in
      Array(repeating: String(number), count: 4).joined(separator: "\t")
    }
    let state = entry.isStopped ? "T (stopped)" : entry.cpu > 0 ? "R (running)" : "S (sleeping)"
    return """
      Name:\t\(entry.name)
      Umask:\t0022
      State:\t\(state)
      Tgid:\t\(entry.number)
      Pid:\t\(entry.number)
      PPid:\t\(entry.parent)
      Uid:\t\(numbers(entry.user))
      Gid:\t\(numbers(group))
      VmRSS:\t\(entry.memory / 1024) kB
      Threads:\t1
      CapInh:\t\(hex(0))
      CapPrm:\t\(hex(own))
      CapEff:\t\(hex(own))
      CapBnd:\t\(hex(bounds))
      CapAmb:\t\(hex(0))

      """
  }
}
