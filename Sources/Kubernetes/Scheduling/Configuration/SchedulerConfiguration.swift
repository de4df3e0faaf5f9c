import Tree

/// A KubeSchedulerConfiguration, the file that `--config` names (pkg/scheduler/apis/config, v1.32).
package struct SchedulerConfiguration: Sendable {
  /// An error that makes kube-scheduler exit.
  package struct Problem: Error {
    package let message: String

    package init(_ message: String) { self.message = message }
  }

  private(set) var profiles: [SchedulingProfile] = []
  /// `clientConnection.kubeconfig`, which replaces the `--kubeconfig` flag.
  package let kubeconfig: String
  /// The durations under `leaderElection`, by field name.
  package private(set) var durations: [String: GoDuration] = [:]
  /// The valid settings that are not simulated.
  package private(set) var ignored: [String] = []

  /// - Parameter text: The file, which some errors quote.
  package init(_ tree: Value, text: String) throws(Problem) {
    try ConfigurationSchema.check(tree, text: text)
    kubeconfig = tree["clientConnection"]?["kubeconfig"]?.string ?? ""
    for key in ["leaseDuration", "renewDeadline", "retryPeriod"] {
      guard let text = tree["leaderElection"]?[key]?.string else { continue }
      do throws(GoDurationError) {
        let duration = try GoDuration(parsing: text)
        if duration.nanoseconds != 0 { durations[key] = duration }
      } catch {
        throw Problem(error.description)
      }
    }
    try readProfiles(tree)
    ignored = Self.defaults.compactMap { path, defaultValue in
      let value = tree[path.split(separator: ".").map(String.init)] ?? .null
      return value.isNull || value == defaultValue ? nil : path
    }
    ignored += profiles.flatMap(\.ignored)
  }

  /// The settings that are simulated only at their default values.
  private static let defaults: [(String, Value)] = [
    ("parallelism", 16), ("podInitialBackoffSeconds", 1), ("podMaxBackoffSeconds", 10),
    ("extenders", []), ("delayCacheUntilActive", false), ("enableProfiling", true),
    ("enableContentionProfiling", true), ("clientConnection.qps", 50),
    ("clientConnection.burst", 100), ("clientConnection.acceptContentTypes", ""),
    ("clientConnection.contentType", "application/vnd.kubernetes.protobuf"),
    ("leaderElection.leaderElect", true), ("leaderElection.resourceLock", "leases"),
    ("leaderElection.resourceName", "kube-scheduler"),
    ("leaderElection.resourceNamespace", "kube-system"),
  ]

  private mutating func readProfiles(_ tree: Value) throws(Problem) {
    try Self.checkPercentage(tree, path: "")
    let declared = tree["profiles"]?.array ?? []
    let entries = declared.isEmpty ? [Value.emptyObject] : declared
    for (index, entry) in entries.enumerated() {
      let path = "profiles[\(index)]."
      // Only a single profile gets the default name.
      let name = entry["schedulerName"]?.string ?? (entries.count == 1 ? Scheduler.name : "")
      if name.isEmpty { throw Problem(path + "schedulerName: Required value") }
      if profiles.contains(where: { $0.name == name }) {
        throw Problem(path + "schedulerName: Duplicate value: \(goQuoted(name))")
      }
      try Self.checkPercentage(entry, path: path)
      do throws(Problem) {
        let percentage = tree["percentageOfNodesToScore"]?.int ?? 0
        profiles.append(try SchedulingProfile(name, entry, percentage: percentage))
      } catch {
        throw Problem(
          "initializing profiles: creating profile for scheduler name \(name): " + error.message)
      }
    }
  }

  private static func checkPercentage(_ tree: Value, path: String) throws(Problem) {
    guard let value = tree["percentageOfNodesToScore"]?.int, !(0...100).contains(value) else {
      return
    }
    throw Problem(
      path + "percentageOfNodesToScore: Invalid value: \(value): not in valid range [0-100]")
  }
}
