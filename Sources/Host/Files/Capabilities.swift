/// A set of Linux capabilities, with the bit numbers of capabilities(7).
package struct Capabilities: OptionSet, Hashable, Sendable {
  package let rawValue: UInt64

  package init(rawValue: UInt64) { self.rawValue = rawValue }

  private static let names = [
    "CHOWN", "DAC_OVERRIDE", "DAC_READ_SEARCH", "FOWNER", "FSETID", "KILL", "SETGID", "SETUID",
    "SETPCAP", "LINUX_IMMUTABLE", "NET_BIND_SERVICE", "NET_BROADCAST", "NET_ADMIN", "NET_RAW",
    "IPC_LOCK", "IPC_OWNER", "SYS_MODULE", "SYS_RAWIO", "SYS_CHROOT", "SYS_PTRACE", "SYS_PACCT",
    "SYS_ADMIN", "SYS_BOOT", "SYS_NICE", "SYS_RESOURCE", "SYS_TIME", "SYS_TTY_CONFIG", "MKNOD",
    "LEASE", "AUDIT_WRITE", "AUDIT_CONTROL", "SETFCAP", "MAC_OVERRIDE", "MAC_ADMIN", "SYSLOG",
    "WAKE_ALARM", "BLOCK_SUSPEND", "AUDIT_READ", "PERFMON", "BPF", "CHECKPOINT_RESTORE",
  ]

  package static let chown = Capabilities(rawValue: 1 << 0)
  package static let dacOverride = Capabilities(rawValue: 1 << 1)
  package static let fowner = Capabilities(rawValue: 1 << 3)
  package static let kill = Capabilities(rawValue: 1 << 5)
  package static let setuid = Capabilities(rawValue: 1 << 7)
  package static let netAdmin = Capabilities(rawValue: 1 << 12)
  package static let netRaw = Capabilities(rawValue: 1 << 13)
  package static let sysAdmin = Capabilities(rawValue: 1 << 21)
  package static let sysTime = Capabilities(rawValue: 1 << 25)
  package static let all = Capabilities(rawValue: 1 << UInt64(names.count) - 1)
  /// The 14 capabilities that containerd and Docker grant a container by default.
  private static let containerDefault = Capabilities(rawValue: 0xA804_25FB)

  /// Computes a container's capabilities: applies `ALL` first, then the added names, then the
  /// dropped names. A privileged container has every capability.
  package init(adding added: [String], dropping dropped: [String], isPrivileged: Bool) {
    let added = added.map { $0.uppercased() }
    let dropped = dropped.map { $0.uppercased() }
    var set: Capabilities = .containerDefault
    if added.contains("ALL") { set = .all }
    if dropped.contains("ALL") { set = [] }
    for name in added { set.formUnion(Self.named(name)) }
    for name in dropped { set.subtract(Self.named(name)) }
    self = isPrivileged ? .all : set
  }

  private static func named(_ name: String) -> Capabilities {
    let plain = name.hasPrefix("CAP_") ? String(name.dropFirst(4)) : name
    return Capabilities(rawValue: names.firstIndex(of: plain).map { 1 << UInt64($0) } ?? 0)
  }
}
