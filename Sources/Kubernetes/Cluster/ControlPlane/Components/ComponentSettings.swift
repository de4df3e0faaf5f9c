import Files
import Getopt
import Servers
import Simulation
import Tree

/// Applies the flags and the configuration file of the scheduler and the controller manager.
enum ComponentSettings {
  /// Starts the program in a container, which is either part of the control plane or an ordinary pod's.
  static func startProgram(
    _ host: inout ServerHost, isControlPlane: Bool, interpreter: any Interpreter
  ) throws(ServerHalt) -> ClusterProgram {
    var file: ClusterProgram.ConfigurationFile?
    if FilePath.split(host.arguments.first ?? "").name == "kube-scheduler" {
      if !isControlPlane { host.report(ComponentLimitations.secondScheduler) }
      file = LongOptions(host.arguments)["config"].flatMap {
        schedulerFile(at: $0, needsKubeconfig: isControlPlane, interpreter, &host)
      }
    }
    return try ClusterProgram(&host, configuration: file)
  }

  static func apply(_ program: ClusterProgram, to scheduler: inout Scheduler) {
    scheduler.elector?.timing = electionTiming(program.durations)
    if let tree = program.configuration,
      let configuration = try? SchedulerConfiguration(tree, text: "")
    {
      scheduler.configure(configuration)
    }
  }

  static func apply(_ program: ClusterProgram, to controllers: inout ControllerManager) {
    let durations = program.durations
    controllers.elector?.timing = electionTiming(durations)
    controllers.terminatedPodLimit = program.terminatedPodLimit
    controllers.autoscale(
      every: period(durations.autoscalerPeriod),
      downscaleSeconds: durations.downscaleWindow.seconds)
    controllers.monitorNodes(
      every: period(durations.nodeMonitorPeriod), gracePeriod: time(durations.nodeGracePeriod))
  }

  private static func electionTiming(_ durations: ComponentDurations) -> Elector.Timing {
    Elector.Timing(
      leaseSeconds: Int32(clamping: durations.lease.seconds),
      renewDeadline: period(durations.renewDeadline), retryPeriod: period(durations.retryPeriod))
  }

  private static func time(_ duration: GoDuration) -> Milliseconds {
    Milliseconds(duration.nanoseconds / 1_000_000)
  }

  private static func period(_ duration: GoDuration) -> Milliseconds {
    time(max(duration, ComponentDurations.shortestPeriod))
  }

  /// Decodes and validates the scheduler's `--config` file; nil if it cannot be read, which the program reports.
  private static func schedulerFile(
    at path: String, needsKubeconfig: Bool, _ interpreter: any Interpreter, _ host: inout ServerHost
  )
    -> ClusterProgram.ConfigurationFile?
  {
    guard let text = try? host.read(path) else { return nil }
    let parsed = interpreter.manifest(text)
    if parsed.value == nil, !parsed.problem.isEmpty { return .invalid(parsed.problem) }
    let tree = parsed.value ?? .emptyObject
    do throws(SchedulerConfiguration.Problem) {
      let configuration = try SchedulerConfiguration(tree, text: text)
      for setting in configuration.ignored {
        host.report(ComponentLimitations.schedulerSetting(setting))
      }
      var durations = ComponentDurations()
      durations.lease = configuration.durations["leaseDuration"] ?? durations.lease
      durations.renewDeadline = configuration.durations["renewDeadline"] ?? durations.renewDeadline
      durations.retryPeriod = configuration.durations["retryPeriod"] ?? durations.retryPeriod
      // An ordinary pod can use its ServiceAccount instead.
      let kubeconfig =
        needsKubeconfig || !configuration.kubeconfig.isEmpty ? configuration.kubeconfig : nil
      return .valid(tree, kubeconfig: kubeconfig, durations)
    } catch {
      return .invalid(error.message)
    }
  }
}
