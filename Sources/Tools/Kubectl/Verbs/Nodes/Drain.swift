import Cluster
import Flags
import Messages
import Resources
import Simulation
import Tree

/// `kubectl drain`.
struct Drain: Verb {
  let path = ["drain"]
  let flags = [
    FlagSpec.dryRun, FlagSpec.labelSelector, FlagSpec("force", nil, .bool),
    FlagSpec("ignore-daemonsets", nil, .bool), FlagSpec("delete-emptydir-data", nil, .bool),
    FlagSpec("disable-eviction", nil, .bool), FlagSpec("grace-period", nil, .int, default: "-1"),
    FlagSpec("pod-selector"), FlagSpec("timeout", nil, .duration),
    FlagSpec("skip-wait-for-delete-timeout", nil, .int), FlagSpec.chunkSize,
  ]

  func run(_ flags: ParsedFlags, _ kubectl: inout KubectlSession) throws(Halt) -> Int32 {
    let (targets, problems) = try kubectl.nodes(flags)
    if let halt = Problem.halt(problems) { throw halt }
    for target in targets { try kubectl.cordon(target, true, flags) }
    var failures: [(node: String, text: String)] = []
    for target in targets {
      let problems = try drain(target, flags, &kubectl)
      if problems.isEmpty {
        kubectl.print("\(target.qualifiedName) drained\(flags.dryRun.suffix)")
        continue
      }
      let text = Self.aggregate(problems)
      kubectl.warn(
        "error: unable to drain node \(goQuoted(target.name)) due to error: \(text), continuing command..."
      )
      failures.append((target.name, problems.joined(separator: "\n")))
    }
    if failures.isEmpty { return 0 }
    kubectl.warn("There are pending nodes to be drained:")
    for failure in failures { kubectl.warn(" " + failure.node) }
    throw .failure(failures.map(\.text).joined(separator: "\n"))
  }

  /// Evicts the pods of one node. Returns the error messages, if any.
  private func drain(
    _ node: Target, _ flags: ParsedFlags, _ kubectl: inout KubectlSession
  ) throws(Halt) -> [String] {
    var list = Request(.list, Catalog.pods)
    list.fieldSelector = "spec.nodeName=" + node.name
    list.labelSelector = flags.string("pod-selector")
    guard case .list(let found) = try kubectl.requireSuccess(list).body else { return [] }
    let selection = DrainFilter(found.records, flags)
    if !selection.errors.isEmpty {
      let needed: String = ["--ignore-daemonsets", "--delete-emptydir-data", "--force"].filter(
        selection.neededFlags.contains
      ).joined(separator: " ")
      kubectl.system.explain(
        Reason(
          .command, .missing(.flag(needed)),
          Text(
            "\(node.name) has pods that drain does not evict unasked: a DaemonSet's, or those that would lose emptyDir data or not be recreated",
            "\(node.name) 上有 drain 默认不驱逐的 Pod：它们属于 DaemonSet、会丢失 emptyDir 数据，或不会被重建"),
          fix: Text("Add " + needed, "加上 " + needed),
          evidence: [Evidence("kubectl get pods -A -o wide")]))
    }
    if !selection.errors.isEmpty { return selection.errors }
    if !selection.warning.isEmpty { kubectl.warn("Warning: " + selection.warning) }
    let eviction = Eviction(flags, deadline: kubectl.deadline(flags.duration("timeout")))
    let problems = try eviction.run(selection.pods, &kubectl)
    guard !problems.isEmpty, case .list(let remaining) = try kubectl.requireSuccess(list).body
    else {
      return problems
    }
    kubectl.warn(
      "There are pending pods in node \(goQuoted(node.name)) when an error occurred: \(Self.aggregate(problems))"
    )
    for pod in DrainFilter(remaining.records, flags).pods { kubectl.warn("pod/" + pod.name) }
    return problems
  }

  private static func aggregate(_ problems: [String]) -> String {
    problems.count == 1 ? problems[0] : "[" + problems.joined(separator: ", ") + "]"
  }
}

/// Selects the pods to evict from a node, following kubectl's `drain/filters.go`.
struct DrainFilter {
  private(set) var pods: [any Record] = []
  private(set) var errors: [String] = []
  private(set) var warning = ""
  /// The flags that would allow the refused pods to be evicted.
  private(set) var neededFlags: Set<String> = []

  /// The decision for one pod. The string is the warning or error to print.
  private enum Verdict {
    case skip(String?)
    case refuse(String, flag: String)
    case evict(String?)
  }

  init(_ records: [any Record], _ flags: ParsedFlags) {
    var refused: [(reason: String, pods: [String])] = []
    var warned: [(reason: String, pods: [String])] = []
    var skipped: [(reason: String, pods: [String])] = []
    func note(_ reason: String, _ pod: any Record, _ list: inout [(reason: String, pods: [String])])
    {
      let name = pod.namespace + "/" + pod.name
      if let index = list.firstIndex(where: { $0.reason == reason }) {
        list[index].pods.append(name)
      } else {
        list.append((reason, [name]))
      }
    }
    for record in records {
      switch DrainFilter.verdict(record, flags) {
      case .skip(let reason): if let reason { note(reason, record, &skipped) }
      case .refuse(let reason, let flag):
        neededFlags.insert(flag)
        note(reason, record, &refused)
      case .evict(let reason):
        pods.append(record)
        if let reason { note(reason, record, &warned) }
      }
    }
    errors = refused.map { "cannot delete \($0.reason): \($0.pods.joined(separator: ", "))" }
    // Skipped DaemonSet pods are listed first, because kubectl runs that filter first.
    warning = (skipped + warned).map { "\($0.reason): \($0.pods.joined(separator: ", "))" }.joined(
      separator: "; ")
  }

  private static func verdict(_ record: any Record, _ flags: ParsedFlags) -> Verdict {
    guard let pod = record as? Object<Pod> else { return .skip(nil) }
    let owner = pod.metadata.controller
    if pod.metadata.annotations["kubernetes.io/config.mirror"] != nil { return .skip(nil) }
    let isTerminal = pod.body.isTerminal
    if owner?.kind == "DaemonSet", !isTerminal {
      return flags.bool("ignore-daemonsets")
        ? .skip("ignoring DaemonSet-managed Pods")
        : .refuse(
          "DaemonSet-managed Pods (use --ignore-daemonsets to ignore)", flag: "--ignore-daemonsets")
    }
    if isTerminal { return .evict(nil) }
    var warning: String?
    let keepsData = pod.tree["spec"]?["volumes"]?.array?.contains { $0["emptyDir"] != nil } ?? false
    if keepsData {
      guard flags.bool("delete-emptydir-data") else {
        return .refuse(
          "Pods with local storage (use --delete-emptydir-data to override)",
          flag: "--delete-emptydir-data")
      }
      warning = "deleting Pods with local storage"
    }
    if owner == nil {
      guard flags.bool("force") else {
        // kubectl says "cannot delete" twice for this reason only (`unmanagedFatal` in pkg/drain/filters.go).
        return .refuse(
          "cannot delete Pods that declare no controller (use --force to override)", flag: "--force"
        )
      }
      warning = "deleting Pods that declare no controller"
    }
    return .evict(warning)
  }
}

/// Evicts or deletes pods one at a time, and waits until they are gone.
struct Eviction {
  private let deletes: Bool
  private let gracePeriod: Int64?
  private let dryRun: DryRun
  private let timeout: GoDuration
  private let deadline: Instant?

  init(_ flags: ParsedFlags, deadline: Instant?) {
    deletes = flags.bool("disable-eviction")
    gracePeriod = flags.int("grace-period") >= 0 ? Int64(flags.int("grace-period")) : nil
    dryRun = flags.dryRun
    timeout = flags.duration("timeout")
    self.deadline = deadline
  }

  /// Returns the error messages. An eviction that a PodDisruptionBudget blocks (429) is retried
  /// every 5 seconds until the deadline.
  func run(_ pods: [any Record], _ kubectl: inout KubectlSession) throws(Halt) -> [String] {
    let verb = deletes ? "deleting" : "evicting"
    var pending = pods.map { Target(Catalog.pods, $0) }
    var problems: [String] = []
    var terminating: [Target] = []
    while !pending.isEmpty {
      var blocked: [Target] = []
      for target in pending {
        kubectl.print("\(verb) pod \(target.namespace)/\(target.name)\(dryRun.suffix)")
        if dryRun == .client { continue }
        guard let status = try kubectl.request(request(target)).failure else {
          terminating.append(target)
          continue
        }
        if status.code == 404 { continue }
        let errorPrefix =
          "error when \(verb) pods/\(goQuoted(target.name)) -n \(goQuoted(target.namespace))"
        if status.code == 429 {
          kubectl.warn("\(errorPrefix) (will retry after 5s): \(status.message)")
          blocked.append(target)
        } else {
          problems.append("\(errorPrefix): \(status.message)")
        }
      }
      pending = blocked
      if pending.isEmpty { break }
      if let deadline, kubectl.system.now() + .seconds(5) >= deadline {
        problems += pending.map {
          "error when \(verb) pods/\(goQuoted($0.name)) -n \(goQuoted($0.namespace)): global timeout reached: \(timeout.text)"
        }
        break
      }
      try kubectl.system.sleep(.seconds(5))
    }
    if dryRun == .none { problems += try wait(terminating, &kubectl) }
    return problems
  }

  private func request(_ target: Target) -> Request {
    if deletes {
      var apiRequest = target.request(.delete)
      apiRequest.gracePeriod = gracePeriod
      apiRequest.isDryRun = dryRun == .server
      return apiRequest
    }
    var apiRequest = target.request(.create)
    apiRequest.subresource = "eviction"
    apiRequest.gracePeriod = gracePeriod
    apiRequest.isDryRun = dryRun == .server
    apiRequest.body = .tree([
      "apiVersion": "policy/v1", "kind": "Eviction",
      "metadata": ["name": .string(target.name), "namespace": .string(target.namespace)],
    ])
    return apiRequest
  }

  private func wait(_ terminating: [Target], _ kubectl: inout KubectlSession) throws(Halt)
    -> [String]
  {
    var problems: [String] = []
    for target in terminating {
      let uid = target.record?.uid ?? ""
      guard try kubectl.waitUntilGone(target, uid: uid, until: deadline) else {
        kubectl.system.explain(blockedBy: target.subject)
        problems.append(
          "error when waiting for pod \(goQuoted(target.name)) in namespace \(goQuoted(target.namespace)) to terminate: context deadline exceeded"
        )
        continue
      }
      kubectl.print("pod/\(target.name) \(deletes ? "deleted" : "evicted")")
    }
    return problems
  }
}
