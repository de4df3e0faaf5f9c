import Tree

/// Whether an object has reached its desired state, by the rules of the kstatus library that Helm uses.
enum Readiness: Sendable {
  case current
  case inProgress(String)
  case failed(String)

  var isSettled: Bool { if case .inProgress = self { false } else { true } }

  /// The status as it appears in Helm's error, or nil if the object is ready.
  var errorDetail: String? {
    switch self {
    case .current: nil
    case .inProgress(let message): "status: InProgress, message: " + message
    case .failed(let message): "status: Failed, message: " + message
    }
  }

  /// Returns a hook's readiness. Helm waits for Jobs and Pods to finish, and ignores other kinds.
  static func ofHook(_ object: Value) -> Readiness {
    let name: String = object.string(at: "metadata", "name")
    return switch (object.string(at: "kind"), object.string(at: "status", "phase")) {
    case ("Job", _): job(object, untilComplete: true)
    case ("Pod", "Succeeded"): .current
    case ("Pod", "Failed"): .failed("pod \(name) failed")
    case ("Pod", _): .inProgress("Pod in progress")
    default: .current
    }
  }

  static func of(_ object: Value, waitsForJobs: Bool) -> Readiness {
    let kind: String = object.string(at: "kind")
    let generation: Int64 = object.int(at: "metadata", "generation")
    if let observed = object["status"]?["observedGeneration"]?.int, observed != generation {
      return .inProgress(
        "\(kind) generation is \(generation), but latest observed generation is \(observed)")
    }
    let replicas: Int64 = object["spec"]?["replicas"]?.int ?? 1
    let phase: String = object.string(at: "status", "phase")
    switch kind {
    case "Deployment": return deployment(object, replicas)
    case "StatefulSet": return statefulSet(object, replicas)
    case "ReplicaSet":
      return shortfall(object, replicas, ["Available": "availableReplicas"]) ?? .current
    case "DaemonSet":
      if object["status"]?["observedGeneration"] == nil {
        return .inProgress("DaemonSet status.observedGeneration not found")
      }
      let counts: KeyValuePairs<String, String> = [
        "Current": "currentNumberScheduled", "Updated": "updatedNumberScheduled",
        "Available": "numberAvailable", "Ready": "numberReady",
      ]
      return shortfall(object, object.int(at: "status", "desiredNumberScheduled"), counts)
        ?? .current
    case "Job": return job(object, untilComplete: waitsForJobs)
    case "Pod": return pod(object, phase)
    case "PersistentVolumeClaim":
      return phase == "Bound" ? .current : .inProgress("PVC is not Bound. phase: " + phase)
    case "CustomResourceDefinition":
      return isTrue("Established", object) ? .current : .inProgress("Install in progress")
    default:
      guard let ready = condition("Ready", object), ready["status"] != "True" else {
        return .current
      }
      return .inProgress(ready.string(at: "message"))
    }
  }

  private static func condition(_ type: String, _ object: Value) -> Value? {
    object["status"]?["conditions"]?.array?.first { $0.string(at: "type") == type }
  }

  private static func isTrue(_ type: String, _ object: Value) -> Bool {
    condition(type, object)?["status"] == "True"
  }

  /// Returns the progress of the first count that is below `desired`, or nil if none is. `counts`
  /// maps a label for the message to a status field.
  private static func shortfall(
    _ object: Value, _ desired: Int64, _ counts: KeyValuePairs<String, String>
  ) -> Readiness? {
    counts.first { object.int(at: "status", $0.value) < desired }
      .map { .inProgress("\($0.key): \(object.int(at: "status", $0.value))/\(desired)") }
  }

  private static func surplus(_ object: Value, _ desired: Int64) -> Readiness? {
    let count: Int64 = object.int(at: "status", "replicas") - desired
    return count > 0 ? .inProgress("Pending termination: \(count)") : nil
  }

  private static func deployment(_ object: Value, _ replicas: Int64) -> Readiness {
    if object["spec"]?["paused"] == true { return .current }
    let reason: String? = condition("Progressing", object)?.string(at: "reason")
    if reason == "ProgressDeadlineExceeded" { return .failed("Progress deadline exceeded") }
    if let state = shortfall(
      object, replicas, ["Replicas": "replicas", "Updated": "updatedReplicas"])
      ?? surplus(object, replicas)
      ?? shortfall(object, replicas, ["Available": "availableReplicas", "Ready": "readyReplicas"])
    {
      return state
    }
    if reason != "NewReplicaSetAvailable" { return .inProgress("ReplicaSet not Available") }
    return isTrue("Available", object) ? .current : .inProgress("Deployment not Available")
  }

  private static func statefulSet(_ object: Value, _ replicas: Int64) -> Readiness {
    if object.string(at: "spec", "updateStrategy", "type") == "OnDelete" { return .current }
    let partition: Int64 = object.int(at: "spec", "updateStrategy", "rollingUpdate", "partition")
    return shortfall(object, replicas, ["Replicas": "replicas", "Ready": "readyReplicas"])
      ?? surplus(object, replicas)
      ?? shortfall(object, replicas - partition, ["updated": "updatedReplicas"]) ?? .current
  }

  private static func job(_ object: Value, untilComplete: Bool) -> Readiness {
    if isTrue("Complete", object) { return .current }
    if isTrue("Failed", object) {
      let completions: Int64 = object["spec"]?["completions"]?.int ?? 1
      return .failed("Job Failed. failed: \(object.int(at: "status", "failed"))/\(completions)")
    }
    if untilComplete { return .inProgress("Job in progress") }
    return object.string(at: "status", "startTime").isEmpty
      ? .inProgress("Job not started") : .current
  }

  private static func pod(_ object: Value, _ phase: String) -> Readiness {
    if phase == "Succeeded" || phase == "Failed" || isTrue("Ready", object) { return .current }
    guard phase == "Running" else { return .inProgress("Pod is in the Pending phase") }
    let crashing: [String] = (object["status"]?["containerStatuses"]?.array ?? [])
      .filter { $0.string(at: "state", "waiting", "reason") == "CrashLoopBackOff" }
      .map { $0.string(at: "name") }
    return crashing.isEmpty
      ? .inProgress("Pod is running but is not Ready")
      : .failed("Containers in CrashLoop state: " + crashing.joined(separator: ","))
  }
}
