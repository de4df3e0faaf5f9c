import Simulation

/// A process of a machine or container, as ps(1) shows it.
package struct ProcessEntry: Hashable, Sendable {
  /// The target of a signal sent to this process.
  package enum Target: Hashable, Sendable {
    /// A `Process`, by its ID in the world.
    case program(Int)
    /// A child command that such a `Process` is waiting for.
    case child(of: Int)
    /// The server at this index of `World.servers(at:)`.
    case server(ProcessContext.Place, Int)
    /// A systemd unit.
    case unit(Component)
    /// A pod's pause process or its containerd shim.
    case sandbox(pod: String)
    /// docker-init, which forwards signals to its container's program.
    case initProcess(ProcessContext.Place)
    /// A server's worker, which its master replaces when it ends.
    case worker
    /// The shell that runs the lines typed on a machine.
    case loginShell
    /// A kernel thread, or systemd.
    case kernel

    /// The ID of the `Process` that it belongs to, if any.
    package var program: Int? {
      switch self {
      case .program(let pid), .child(of: let pid): pid
      default: nil
      }
    }
  }

  /// The PID in the table's PID namespace.
  package var number: Int
  package var parent: Int
  package let user: Int64
  package let command: String
  package let startedAt: Instant
  /// CPU usage, in millicores.
  package var cpu: Int64 = 0
  /// Memory usage, in bytes.
  package var memory: Int64 = 0
  package var isStopped = false
  package let target: Target
  package var isolation = Isolation()
  /// The millicores of demand that exceed its cgroup's limit.
  var throttled: Int64 = 0
  /// The ports that it listens on.
  var ports: [UInt16] = []

  /// The program's name as the kernel keeps it (`comm`): at most 15 bytes.
  package var name: String {
    command == "/sbin/init" ? "systemd" : String(Self.program(of: command).prefix(15))
  }

  /// The letter for its state in `ps` and `top`.
  package var state: String {
    if isStopped { return "T" }
    return cpu > 0 ? "R" : "S"
  }

  /// The name of the program in a command line: `sshd` for `sshd: /usr/sbin/sshd -D`.
  package static func program(of command: String) -> String {
    FilePath.split(String(command.drop { $0 == "-" }.prefix { $0 != " " })).name.filter {
      !"[]:".contains($0)
    }
  }
}
