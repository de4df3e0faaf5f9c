import Cluster
import Console
import Simulation

/// Draws sandbox lines. They name nothing that is generated, so that any subset is a valid script too.
struct ScriptGenerator {
  private let testbed: Testbed
  private let world: World
  private var random: Random
  private var lines: [String] = []
  /// Faults interact when they hit the same machine, so half of them go here.
  private var victim = ""

  static func script(seed: Int, _ testbed: Testbed) -> [String] {
    var generator = ScriptGenerator(seed: seed, testbed)
    for _ in 0..<12 { generator.addStep() }
    return generator.lines
  }

  /// The line that removes a fault; nil if the line needs none.
  static func repair(of line: String, in world: World) -> String? {
    let words = line.split(separator: " ")
    return switch words[0] {
    case "unplug": "plug \(words[1])"
    case "partition": "heal"
    case "stop", "hang", "slow": "start \(words[1])"
    // Nothing supervises the programs of a network lab.
    case "crash" where world.isLaboratory: "start \(words[1])"
    case "break": "unbreak"
    default: nil
    }
  }

  private init(seed: Int, _ testbed: Testbed) {
    self.testbed = testbed
    world = testbed.console.world
    random = Random(seed: UInt64(seed))
    victim = pick(machines)
  }

  private var machines: [String] {
    (world.isLaboratory ? ["node1", "node2"] : world.kubelets.names)
      + [testbed.dockerHost].filter { $0 != Place.workstationName }
  }

  private mutating func pick<Item>(_ items: [Item]) -> Item { items[random.below(items.count)] }
  private mutating func machine() -> String { random.below(2) == 0 ? victim : pick(machines) }

  private mutating func addStep() {
    switch random.below(10) {
    case 0, 1: lines.append(command())
    case 2: lines.append("sleep \(pick([2, 8, 20, 60, 60, 400]))")
    case 3, 4: lines.append(fault())
    case 5: lines.append(repair())
    case 6:
      let line = fault()
      let wait = "sleep \(pick([1, 5, 15, 60]))"
      lines += [line, command(), wait] + [Self.repair(of: line, in: world)].compactMap { $0 }
    default: addInterruptedOperation()
    }
  }

  /// With `break 1`, every line stops after one event, so `step` decides where the fault strikes and ends.
  private mutating func addInterruptedOperation() {
    let operation = pick([command(), command(), fault(), repair()])
    let line = fault()
    lines += ["break 1", operation, step(), line]
    if random.below(3) > 0, let repair = Self.repair(of: line, in: world) {
      lines += [step(), repair]
    }
    lines += ["unbreak", "continue"]
  }

  private mutating func step() -> String {
    let limit = pick([10, 40, 160])
    return "step \(1 + random.below(limit))"
  }

  private mutating func repair() -> String {
    let repairs = lines.compactMap { Self.repair(of: $0, in: world) }.filter { $0 != "unbreak" }
    return pick(repairs.suffix(3) + ["heal"])
  }

  private mutating func fault() -> String {
    let host = machine()
    switch random.below(10) {
    case 0: return "unplug " + host
    case 1: return "partition " + Set([host, machine()]).sorted().joined(separator: " ")
    case 2 where !world.isLaboratory: return "ssh \(host) sudo reboot"
    case 3: return "slow \(process(on: host)) \(pick(["0.2", "1", "4", "20"]))"
    default: return "\(pick(["stop", "crash", "hang"])) \(process(on: host))"
    }
  }

  private mutating func process(on host: String) -> String {
    if world.isLaboratory { return pick(["flanneld@" + host, "app@pod\(1 + random.below(4))"]) }
    let choice = random.below(10)
    if choice == 0 || host == testbed.dockerHost {
      return pick(["dockerd", "dockerd", "containerd", "always", "unless-stopped", "once"]) + "@"
        + testbed.dockerHost
    }
    if choice < 5, !world.isManaged {
      let planes = world.controlPlaneNodes
      if world.hasCloud, random.below(5) == 0 { return "cloud-controller-manager" }
      return pick([
        "etcd", "kube-apiserver", "kube-apiserver", "kube-controller-manager", "kube-scheduler",
      ])
        + (planes.isEmpty ? "" : "@" + pick(planes))
    }
    let others = world.namedPrograms(on: host).compactMap(\.names.last).filter {
      !["cron", "ssh", "systemd-journald"].contains($0)
    }
    return pick(["kubelet", pick(others + ["task"])]) + "@" + host
  }

  private mutating func command() -> String {
    if world.isLaboratory {
      return
        "on pod\(1 + random.below(4)) \(pick(["ping -c 2 -w 3 10.244.1.3", "curl -m 2 10.244.2.3:8080"]))"
    }
    let id = lines.count
    let node = pick(world.kubelets.names)
    let app = pick(["web", "db", "agent"])
    let workload = pick(["deploy/web", "sts/db", "ds/agent"])
    let cascade = pick(["background", "foreground", "orphan"])
    return pick([
      "kubectl scale deploy/web --replicas=\(1 + random.below(4))",
      "kubectl scale sts/db --replicas=\(1 + random.below(3))", "kubectl scale sts/db --replicas=3",
      "kubectl rollout restart " + workload,
      "kubectl set image \(workload) \(workload.split(separator: "/")[1])=nginx:1.2\(5 + random.below(3))",
      "kubectl delete pod -l app=\(app) --wait=false" + pick(["", "", " --force"]),
      // minikube's provisioner is a bare pod, which nothing would replace.
      "kubectl delete pod -A --wait=false --field-selector spec.nodeName=\(node),metadata.namespace!=default,metadata.name!=storage-provisioner",
      "kubectl label pod --all seen-\(id)=yes", "kubectl create configmap note-\(id)",
      Workloads.job(
        "job-\(id)", completions: 1 + random.below(3),
        replacing: id % 2 == 0 ? "Failed" : "TerminatingOrFailed"),
      "kubectl create deployment extra --image=nginx:1.27; kubectl delete deployment extra --wait=false --cascade="
        + cascade,
      "kubectl create ns ns-\(id); kubectl -n ns-\(id) create deployment extra --image=nginx:1.27; kubectl delete ns ns-\(id) --wait=false",
      "kubectl drain \(node) --ignore-daemonsets --delete-emptydir-data --timeout=30s",
      "kubectl uncordon " + node,
      pick([Workloads.policy, "kubectl delete networkpolicy db --wait=false"]),
      pick([Workloads.ingress("blog"), "kubectl delete ingress shop --wait=false"]),
      testbed.onDockerHost("timeout 20 docker \(pick(["ps", "start once", "exec always kill 1"]))"),
    ])
  }
}
