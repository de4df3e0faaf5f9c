import Messages
import Wire

/// Notes for standard endpoints, kernel files and documentation examples whose real content the
/// simulation lacks.
package enum PathLimitations {
  package static let tables: [LimitationTable] = [
    endpoints, kernelFiles, machineFiles, RealSystemFiles.table, abridgedViews, examples, providers,
  ]

  private static let providers = LimitationTable("ingress-nginx providers", in: .networkTools)

  private static let endpoints = LimitationTable("API server endpoints", in: .networkTools)

  private static let kernelFiles = LimitationTable("Kernel files", in: .networkTools)

  private static let machineFiles = LimitationTable("Files of a machine", in: .networkTools)

  private static let examples = LimitationTable("Documentation examples", in: .networkTools)

  private static let abridgedViews = LimitationTable("Abridged views", in: .networkTools)

  package static var componentLog: Limitation? {
    abridgedViews["a Kubernetes component's log"]?.asAdvice
  }

  /// The note for a kernel file that is simulated only in part.
  static func abridgedFile(_ path: String) -> Limitation? {
    guard path.hasPrefix("/proc/"), path.hasSuffix("/status") else { return nil }
    return abridgedViews["/proc/PID/status"]?.asAdvice
  }

  /// The note for a non-resource path of the API server.
  static func endpoint(_ path: String) -> Limitation? {
    let names: [String] = endpoints.rows.flatMap(\.names)
    return names.first { FilePath.isWithin(path, $0) }.flatMap { endpoints[$0, shownAs: path] }
  }

  /// The note for a URL that was served; nil unless it is a documentation example or a substituted manifest.
  package static func example(at url: String) -> Limitation? {
    let folders: [Substring] = url.split(separator: "/").dropLast().suffix(2)
    if folders.first == "provider", let name = folders.last { return providers[String(name)] }
    guard URLParts(url).path.contains("/examples/") else { return nil }
    return examples[FilePath.split(url).name] ?? examples["k8s.io/examples"]
  }

  /// The note for a missing path that a real machine's daemons write. `exists` checks for a folder.
  static func machineFile(_ path: String, exists: (String) -> Bool) -> Limitation? {
    guard path.hasPrefix("/var/") || path.hasPrefix("/run/") || path.hasPrefix("/etc/") else {
      return nil
    }
    let real: String = path.hasPrefix("/var/run/") ? String(path.dropFirst(4)) : path
    guard
      let root = machineFiles.rows.flatMap(\.names).first(where: { FilePath.isWithin(real, $0) }),
      !exists(root)
    else { return nil }
    return machineFiles[root]
  }

  // MARK: Kernel files

  private static let systemFolders: [Substring] =
    "block bus class dev devices firmware kernel module power".split(separator: " ")
  private static let procEntries: [Substring] =
    """
    buddyinfo bus cgroups cmdline consoles crypto devices diskstats driver filesystems fs interrupts \
    iomem ioports irq kallsyms kcore keys kmsg locks misc modules net pagetypeinfo partitions pressure \
    schedstat slabinfo softirqs stat sysrq-trigger sysvipc thread-self timer_list tty vmallocinfo vmstat \
    zoneinfo
    """.split(separator: " ")
  private static let processEntries: [Substring] =
    """
    attr auxv cpuset fd fdinfo gid_map io limits loginuid maps mem mountinfo mounts mountstats net \
    oom_adj oom_score oom_score_adj sched schedstat setgroups smaps smaps_rollup stack stat statm syscall \
    task uid_map wchan
    """.split(separator: " ")
  private static let cgroupFiles: [Substring] =
    """
    cgroup.controllers cgroup.events cgroup.freeze cgroup.procs cgroup.stat cgroup.subtree_control \
    cgroup.threads cgroup.type cpu.pressure cpu.stat cpuset.cpus cpuset.cpus.effective cpuset.mems io.max \
    io.pressure io.stat memory.events memory.high memory.low memory.min memory.oom.group memory.peak \
    memory.pressure memory.stat memory.swap.current memory.swap.max pids.current pids.max
    """.split(separator: " ")

  /// The note for a missing file that a real kernel has. `exists` checks for a folder.
  static func kernelFile(_ path: String, exists: (String) -> Bool) -> Limitation? {
    guard path.hasPrefix("/proc/") || path.hasPrefix("/sys/") else { return nil }
    let parts: [Substring] = path.split(separator: "/")
    guard parts.count > 1, let name = parts.last else { return nil }
    let child: Substring = parts.count > 2 ? parts[2] : ""
    let isStandard: Bool =
      switch (parts[0], parts[1]) {
      case ("sys", "fs") where child == "cgroup":
        cgroupFiles.contains(name) && exists("/" + parts.dropLast().joined(separator: "/"))
      case ("sys", "fs"): ["bpf", "ext4", "fuse", "pstore"].contains(child)
      // A device that is missing from `/sys/class/net` really does not exist.
      case ("sys", "class") where child == "net":
        parts.count > 4 && exists("/" + parts.prefix(4).joined(separator: "/"))
      case ("sys", let folder): systemFolders.contains(folder)
      // On a machine, `/proc/sys` exists, and sysctl has its own notes for missing parameters.
      case (_, "sys"): !exists("/proc/sys/net")
      case (_, let entry) where entry == "self" || Int(entry) != nil:
        processEntries.contains(child) && !(child == "fd" && ["0", "1", "2"].contains(name))
          && exists("/proc/" + entry)
      case (_, let entry): procEntries.contains(entry)
      }
    return isStandard ? kernelFiles["other files under /proc and /sys", shownAs: path] : nil
  }
}
