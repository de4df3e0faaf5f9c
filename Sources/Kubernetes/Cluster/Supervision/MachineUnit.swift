import Simulation

/// A systemd service, as `systemctl` shows it.
package struct MachineUnit: Hashable, Sendable {
  package let name: String
  package let description: String
  package let command: String
  /// The ID of its main process, or of the last one.
  package internal(set) var number: Int
  package let memory: Int64
  /// The seconds that systemd waits before it starts the service again (`RestartSec`).
  package let restartSeconds: Int64
  package let component: Component
  let ports: [UnitPort]
  package var isRunning = true
  package var isHung = false
  /// systemd's result for a service that exited and waits to restart: `exit-code`, `signal` or
  /// `success`.
  package var result: String?
  /// The exit status of the main process, if the service is not running.
  package var exitStatus: Int32 = 0
  package var since = Instant.zero
}
