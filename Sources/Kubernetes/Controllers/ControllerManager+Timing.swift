import Simulation

extension ControllerManager {
  /// Applies `--node-monitor-period` and `--node-monitor-grace-period`.
  package mutating func monitorNodes(every period: Milliseconds, gracePeriod: Milliseconds) {
    nodeLifecycle.period = period
    nodeLifecycle.grace = gracePeriod
  }

  /// Applies the autoscaler's `-sync-period` and `-downscale-stabilization` flags.
  package mutating func autoscale(every period: Milliseconds, downscaleSeconds: Int64) {
    autoscalers.syncPeriod = period
    autoscalers.downscaleWindow = downscaleSeconds
  }
}
