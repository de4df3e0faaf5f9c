import Cluster
import Resources
import Tree

extension Sandbox {
  /// Removes every fault that the session has injected, and checks that the world recovers by itself.
  mutating func recover() throws(Violation) {
    var seen: Set<String> = []
    let repairs = ["unbreak"] + lines.compactMap { ScriptGenerator.repair(of: $0, in: world) }
    for line in repairs where seen.insert(line).inserted { try type(line) }
    if world.isLaboratory { try type("sleep 60") } else { try awaitDesiredState(for: 60) }
  }

  /// Checks that requests succeed, before and after new pods replace the old ones on every node.
  mutating func checkService(_ testbed: Testbed) throws(Violation) {
    if world.isLaboratory { return try checkLab() }
    // `why` would rightly report containers that have failed for good, and a policy that nothing enforces.
    try expect(testbed.onDockerHost("docker rm -f failing once stopped"))
    if !["canal", "exam"].contains(testbed.name) {
      try expect("kubectl delete networkpolicy --all")
    }
    try checkRequests(testbed)
    try checkWhy()
    try expect("kubectl set env ds/agent deploy/web RECOVERED=yes", "new work is accepted")
    try awaitDesiredState(for: 20)
    try checkRequests(testbed)
  }

  /// Waits until the desired state has held for some seconds, because a status can be stale. The limit of half an hour
  /// allows for the longest back-off, a work queue's 1,000 seconds, and then a container's.
  private mutating func awaitDesiredState(for seconds: Int) throws(Violation) {
    var stableSeconds = 0
    for round in 0... {
      do {
        try world.checkDesiredState()
        if stableSeconds >= seconds { return }
        stableSeconds += 20
      } catch {
        if round >= 90 { throw error }
        stableSeconds = 0
      }
      for node in world.all(Node.self) where node.spec.unschedulable {
        try type("kubectl uncordon " + node.name)
      }
      try type("sleep 20")
    }
  }

  private mutating func checkRequests(_ testbed: Testbed) throws(Violation) {
    let agents = world.activePods("agent")
    let servers = world.activePods("web")
    let curl = "curl -sS -m 3 -o /dev/null -w '[%{http_code}]'"
    for agent in agents {
      let targets = ["web", "db-0.db"] + agents.map(\.status.podIP)
      try expect(
        "kubectl exec \(agent.name) -- sh -c \"for t in \(targets.joined(separator: " ")); do \(curl) \\$t; done\"",
        prints: String(repeating: "[200]", count: targets.count),
        "pods reach Services and each other")
    }
    let exec = "kubectl exec \(agents[0].name) --"
    for pod in servers + world.activePods("db") {
      try expect("\(exec) \(curl) \(pod.status.podIP)", "every server answers")
    }
    try expect("\(exec) curl -s db-0.db", prints: "saved", "a volume keeps its data")
    for host in ["shop", "blog"] {
      try expect(
        "\(exec) \(curl) -H 'Host: \(host).example' ingress-nginx-controller.ingress-nginx",
        prints: world.all(Ingress.self).contains { $0.name == host } ? "[200]" : "[404]",
        "the controller serves the current Ingresses")
    }
    let isDenied = !world.all(NetworkPolicy.self).isEmpty
    try expect(
      "kubectl exec \(servers[0].name) -- \(curl) db-0.db; true",
      prints: isDenied ? "[000]" : "[200]",
      "the current NetworkPolicy applies")
    for service in world.all(Service.self) where service.name == "web" {
      let balancer = service.status.loadBalancer["ingress"]?.array?.first?["ip"]?.string
      let target =
        world.hasCloud
        ? balancer ?? "" : "\(agents[0].status.hostIP):\(service.spec.ports[0].nodePort)"
      try expect("\(curl) \(target)", prints: "[200]", "outside requests arrive")
    }
    if world.all(Deployment.self).contains(where: { $0.name == "metrics-server" }) {
      try expect("kubectl top pod -l app=agent", prints: agents[0].name, "metrics are current")
    }
    for port in [8081, 8082] {
      try expect(
        testbed.onDockerHost("curl -sS -m 3 localhost:\(port)"), prints: "nginx",
        "published ports work")
    }
  }

  private mutating func checkLab() throws(Violation) {
    for pod in 1...4 {
      for target in ["1.2", "1.3", "2.2", "2.3"] {
        try expect("on pod\(pod) curl -fsS -m 3 10.244.\(target):8080", "pods reach each other")
      }
    }
  }
}
