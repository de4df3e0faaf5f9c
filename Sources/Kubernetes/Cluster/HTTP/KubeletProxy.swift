import Resources
import Servers
import Simulation
import Store
import Tree

/// A request that the API server proxies to a kubelet: `/api/v1/nodes/NAME/proxy/PATH`.
struct KubeletProxy {
  private let target: String
  /// Empty if the path names no port.
  private let port: String

  init(_ target: String, port: String) {
    self.target = target
    self.port = port
  }

  private var segments: [String] {
    target.prefix { $0 != "?" }.split(separator: "/").map(String.init)
  }

  func answer(_ node: String, _ types: [any KindType], _ system: inout System) -> HTTPResponse {
    guard port.isEmpty || port == "10250" else {
      system.report(MonitoringLimitations.endpoints["on other ports", shownAs: node + ":" + port])
      return Self.unavailable("port \(port) does not respond", types)
    }
    let world = system.world
    let answer = system.tape.perform(at: {
      if let problem = world.kubeletProblem(of: node) { return .file(nil, problem: problem) }
      return .file(page(of: node, world), problem: "")
    })
    guard case .file(let text, let problem) = answer else { return HTTPResponse(500) }
    if !problem.isEmpty { return Self.unavailable(problem, types) }
    guard let text else {
      let path = "/" + segments.joined(separator: "/")
      let table = MonitoringLimitations.endpoints
      system.report(table[path] ?? table["/\(segments.first ?? "")/", shownAs: path])
      return Self.response(404, "404 page not found\n")
    }
    if segments == ["configz"] { system.report(MonitoringLimitations.endpoints["/configz"]) }
    return Self.response(200, text)
  }

  private func page(of node: String, _ world: World) -> String? {
    guard let kubelet = world.kubelets[node] else { return nil }
    switch segments.joined(separator: "/") {
    case "healthz", "healthz/ping", "healthz/log", "healthz/syncloop": return "ok"
    case "stats/summary":
      let isBrief = ResourcePath(target)[option: "only_cpu_and_memory"] == "true"
      return world.statistics(of: node).summary(withDisk: !isBrief).indentedJSON(by: 1)
    case "metrics/resource": return world.statistics(of: node).resourceMetrics
    case "metrics/cadvisor": return world.statistics(of: node).cadvisorMetrics
    case "configz":
      let document: Value = ["kubeletconfig": Self.configuration(of: kubelet, world)]
      return document.json()
    case "pods":
      let pods = kubelet.workers.values.sorted { $0.pod.key < $1.pod.key }.map { worker -> Value in
        var tree = worker.pod.tree
        tree["apiVersion"] = nil
        tree["kind"] = nil
        if let status = worker.sent { tree["status"] = status.wrappedValue.tree }
        return tree
      }
      let list: Value = [
        "kind": "PodList", "apiVersion": "v1", "metadata": .emptyObject, "items": .array(pods),
      ]
      return list.json() + "\n"
    default: return nil
    }
  }

  /// The configuration that the kubelet started with, plus the defaults of the simulated fields.
  private static func configuration(of kubelet: Kubelet, _ world: World) -> Value {
    var tree =
      kubelet.settings.configuration
      ?? world.interpreter.manifest(KubeletStartup.configuration(world)).value ?? .emptyObject
    tree["apiVersion"] = nil
    tree["kind"] = nil
    let node = world.api.store.get(Node.self, ObjectKey("", kubelet.node))
    // pkg/kubelet/eviction/defaults_linux.go
    let thresholds: Value = [
      "imagefs.available": "15%", "imagefs.inodesFree": "5%", "memory.available": "100Mi",
      "nodefs.available": "10%", "nodefs.inodesFree": "5%",
    ]
    let defaults: [(String, Value)] = [
      ("port", 10250), ("maxPods", .int(node?.status.capacity["pods"]?.value ?? 110)),
      ("evictionHard", thresholds), ("evictionPressureTransitionPeriod", "5m0s"),
    ]
    for (key, value) in defaults where tree[key] == nil { tree[key] = value }
    return tree
  }

  private static func unavailable(_ problem: String, _ types: [any KindType]) -> HTTPResponse {
    let status = Status(503, "ServiceUnavailable", "error trying to reach service: " + problem)
    return response(503, APIDocument.text(Response(.failure(status)), types, isPretty: true))
  }

  private static func response(_ code: Int, _ text: String) -> HTTPResponse {
    let type = text.hasPrefix("{") ? "application/json" : "text/plain; charset=utf-8"
    return HTTPResponse(
      code, headers: HTTPHeaders([("Content-Type", type)]), body: text.bytes)
  }
}
