import Cluster
import Flags
import Resources
import Simulation
import Tree

// The steps of `kubectl run` with -i or --attach after the pod is created (`kubectl/pkg/cmd/run/run.go`).
extension Run {
  /// True when `run` attaches to the container.
  static func attaches(_ flags: ParsedFlags) -> Bool {
    flags.isSet("attach") ? flags.bool("attach") : flags.bool("stdin") || flags.bool("tty")
  }

  /// Attaches to the pod and returns kubectl's exit code. If the container is not restarted, waits
  /// for it to finish and exits with its exit code.
  func attach(
    to pod: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> Int32 {
    let target = try target(of: pod, &kubectl)
    let container = pod.items("spec", "containers").first?.text("name") ?? ""
    var attachment = Attachment(
      pod: pod, container: container, stdin: flags.bool("stdin"), tty: flags.bool("tty"),
      isQuiet: flags.bool("quiet"))
    attachment.openPipe(&kubectl)
    let deadline = kubectl.deadline(flags.duration("pod-running-timeout"))
    guard let running = try wait(for: target, until: deadline, &kubectl, Self.hasStarted) else {
      throw kubectl.fail("timed out waiting for the condition")
    }
    attachment.pod = running
    try show(attachment, &kubectl)
    let restart = running.text("spec", "restartPolicy")
    if flags.bool("leave-stdin-open") || restart == "Always" { return 0 }
    let ended = try wait(for: target, until: nil, &kubectl) {
      $0 == "Succeeded" || $0 == "Failed" && restart == "Never"
    }
    guard let ended, ended.text("status", "phase") == "Failed" else { return 0 }
    let podName = ended.text("metadata", "namespace") + "/" + ended.name
    let terminated = LogSource(pod: ended, container: container).status?.at("state", "terminated")
    guard let terminated, terminated.int("exitCode") != 0 else {
      throw kubectl.fail("pod \(podName) failed with unknown exit code")
    }
    // The container's exit code is reported without the `error:` prefix (`uexec.CodeExitError`).
    throw .exit(
      Int32(truncatingIfNeeded: terminated.int("exitCode")),
      "pod \(podName) terminated (\(terminated.text("reason")))"
        + (terminated.text("message").isEmpty ? "" : "\n" + terminated.text("message")))
  }

  /// Deletes the pod for `--rm`, whatever its state.
  func remove(_ pod: Value, _ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) {
    let target = try target(of: pod, &kubectl)
    var apiRequest = target.request(.delete)
    apiRequest.propagation = .background
    let response = try kubectl.request(apiRequest)
    if let status = response.failure {
      if status.code != 404 { throw kubectl.fail(status) }
    } else if !flags.bool("quiet") {
      kubectl.print("\(target.quotedName) deleted\(kubectl.deletionSuffix(of: target))")
    }
  }

  private static func hasStarted(_ phase: String) -> Bool {
    ["Running", "Succeeded", "Failed"].contains(phase)
  }

  /// Attaches to the container, or prints its log if it has exited or attaching fails.
  private func show(_ attachment: Attachment, _ kubectl: inout KubectlSession) throws(Halt) {
    let pod: Value = attachment.pod
    let container: String = attachment.container
    attachment.reportUnreadInput(&kubectl)
    if pod.text("status", "phase") == "Running" {
      let problem = try attachment.run(&kubectl)
      guard let problem else { return }
      kubectl.warn(
        "warning: couldn't attach to pod/\(pod.name), falling back to streaming logs: \(problem)")
    }
    try LogReader(
      sources: [LogSource(pod: pod, container: container)], options: LogOptions(follows: false)
    ).run(&kubectl)
  }

  private func target(of pod: Value, _ kubectl: inout KubectlSession) throws(Halt) -> Target {
    let namespace = pod.text("metadata", "namespace")
    return Target(Catalog.pods, kubectl.resource(Catalog.pods), namespace, pod.name)
  }

  /// Waits until the pod's phase satisfies `isReached`. Returns nil on timeout or if the pod is
  /// deleted.
  private func wait(
    for target: Target, until deadline: Instant?, _ kubectl: inout KubectlSession,
    _ isReached: (String) -> Bool
  ) throws(Halt) -> Value? {
    let watch = try kubectl.watch(target)
    while let event = try kubectl.system.nextEvent(watch, until: deadline) {
      if event.type == .deleted { return nil }
      let pod = event.record.tree
      if isReached(pod.text("status", "phase")) { return pod }
    }
    return nil
  }
}
