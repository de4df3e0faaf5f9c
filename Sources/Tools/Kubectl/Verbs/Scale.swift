import Cluster
import Flags
import Tree

/// `kubectl scale`.
struct ScaleVerb: Verb {
  let path = ["scale"]
  let flags =
    FlagSpec.files + FlagSpec.output
    + [
      FlagSpec.dryRun, FlagSpec.labelSelector, FlagSpec.all, FlagSpec.record,
      FlagSpec("replicas", nil, .int), FlagSpec("current-replicas", nil, .int, default: "-1"),
      FlagSpec.resourceVersion, FlagSpec("timeout", nil, .duration),
    ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    if !flags.isSet("replicas") {
      throw .failure("error: required flag(s) \"replicas\" not set")
    }
    let dryRun = try kubectl.dryRun(flags)
    let replicas = flags.int("replicas")
    if replicas < 0 {
      throw kubectl.fail(
        "The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0")
    }
    kubectl.manager = "kubectl"
    let (targets, problems) = try scalable(flags, &kubectl)
    if targets.isEmpty {
      if case .status = problems.first, flags.hasFiles,
        let halt = Problem.halt(problems)
      {
        throw halt
      }
      let messages = problems.map(message)
      let detail =
        switch messages.count {
        case 0: ""
        case 1: " " + messages[0]
        default: " [\(messages.joined(separator: ", "))]"
        }
      throw kubectl.fail("no objects passed to scale" + detail)
    }
    if targets.count > 1, !flags.string("resource-version").isEmpty {
      throw kubectl.fail("cannot use --resource-version with multiple resources")
    }
    for target in targets {
      if dryRun != .client {
        try scale(target, replicas, flags, &kubectl)
        try kubectl.record(target.record?.tree ?? .null, target, flags)
        if flags.isSet("timeout"), flags.duration("timeout").nanoseconds > 0, dryRun == .none {
          try wait(target, replicas, flags, &kubectl)
        }
      }
      try kubectl.report(target.record?.tree ?? .null, "scaled", flags)
    }
    if let halt = Problem.halt(problems) { throw halt }
    return 0
  }

  /// Returns the selected objects, and the errors for those that could not be read or fetched.
  private func scalable(
    _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> (targets: [Target], problems: [Problem]) {
    if !flags.hasFiles {
      let found = try kubectl.fetch(try kubectl.targets(flags.positional, flags))
      return (found.found, found.problems)
    }
    _ = try kubectl.query(flags.positional, flags)
    let read = try kubectl.readManifests(flags)
    let found = try kubectl.fetch(read.objects.map(\.target))
    return (found.found, found.problems + read.problems)
  }

  private func message(_ problem: Problem) -> String {
    switch problem {
    case .status(let status): status.errorText
    case .message(let text): text
    }
  }

  private func scale(
    _ target: Target, _ replicas: Int, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let current = flags.int("current-replicas")
    let version = flags.string("resource-version")
    var apiRequest = try kubectl.patch(
      target, ["spec": ["replicas": .int(Int64(replicas))]], .merge, flags)
    apiRequest.subresource = "scale"
    guard current >= 0 || !version.isEmpty else {
      _ = try kubectl.requireSuccess(apiRequest)
      return
    }
    var get = target.request(.get)
    get.subresource = "scale"
    guard var scale = try kubectl.requireSuccess(get).tree else { return }
    let found = scale["spec"]?["replicas"]?.int ?? 0
    if current >= 0, found != Int64(current) {
      throw kubectl.fail("Expected replicas to be \(current), was \(found)")
    }
    let revision = scale["metadata"]?["resourceVersion"]?.string ?? ""
    if !version.isEmpty, revision != version {
      throw kubectl.fail("Expected resource version to be \(version), was \(revision)")
    }
    scale.set("spec", "replicas", to: .int(Int64(replicas)))
    apiRequest = try kubectl.write(
      .update, target.kind, target.namespace, target.name, scale, flags)
    apiRequest.subresource = "scale"
    _ = try kubectl.requireSuccess(apiRequest)
  }

  /// Waits until the controller has observed the desired replicas and that many exist.
  private func wait(
    _ target: Target, _ replicas: Int, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) {
    let deadline = kubectl.deadline(flags.duration("timeout"))
    let watch = try kubectl.watch(target)
    while let event = try kubectl.system.nextEvent(watch, until: deadline) {
      let tree = event.record.tree
      let observed = tree["status"]?["observedGeneration"]?.int ?? 0
      let generation = tree["metadata"]?["generation"]?.int ?? 0
      if observed >= generation, tree["status"]?["replicas"]?.int ?? 0 == Int64(replicas) { return }
    }
    throw kubectl.fail("timed out waiting for \(goQuoted(target.name)) to be synced")
  }
}
