/// Fits a container into its memory limit. The kernel reclaims caches before it kills anything.
package enum MemoryLimit {
  package typealias Shortage = (used: Int64, limit: Int64)

  /// A server can give up half of its idle memory, but no more than this.
  private static let maximumReclaimed: Int64 = 64 << 20

  /// Shrinks the container's servers as needed. Returns the shortage if that is not enough.
  package static func fit(_ place: Place, _ env: inout some UsageEnvironment) -> Shortage? {
    let limit: Int64 = ResourceUsage.memoryLimit(of: place, env)
    var used: Int64 = ResourceUsage.usage(of: place, env).memory
    var servers: [RunningServer] = env.servers(at: place)
    // This leaves room for a probe or a shell.
    let target: Int64 = limit - limit / 16
    for (index, server) in servers.enumerated() {
      let idle: Int64 = max(server.server.memory, (IdleUsage.of(server.name)?.memory ?? 0) << 20)
      used += idle - server.memory
      let reclaimed: Int64 = max(0, min(used - target, idle / 2, maximumReclaimed))
      used -= reclaimed
      servers[index].reducedMemory = reclaimed > 0 ? idle - reclaimed : nil
      if servers[index].reducedMemory != server.reducedMemory {
        env.runtime.servers[place] = servers
      }
    }
    return used > limit ? (used, limit) : nil
  }
}
