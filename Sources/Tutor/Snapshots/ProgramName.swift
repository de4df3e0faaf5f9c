import Cluster
import Messages

/// A typed `PROCESS[@HOST]` argument. The host is a machine, a pod, or a Docker container.
package struct ProgramName {
  package struct Problem: Error {
    package let text: Text

    init(_ english: String, _ chinese: String) { text = Text(english, chinese) }
  }

  let program: String
  let host: String?

  package var text: String { program + (host.map { "@" + $0 } ?? "") }

  private static let abbreviations: [String: String] = [
    "ccm": "cloud-controller-manager", "cloudcontroller": "cloud-controller-manager",
    "kcm": "kube-controller-manager", "kas": "kube-apiserver", "sched": "kube-scheduler",
    "kubeproxy": "kube-proxy",
  ]

  /// Also accepts informal names, such as `scheduler` and `api-server`.
  package init(_ typed: String) {
    let parts = typed.split(separator: "@", maxSplits: 1, omittingEmptySubsequences: false)
    let normalized = { (text: String) in text.lowercased().filter { $0 != "-" } }
    let name = String(parts.first ?? "")
    program =
      Self.abbreviations[normalized(name)]
      ?? ["kube-apiserver", "kube-scheduler", "kube-controller-manager"].first {
        ["kube" + normalized(name), normalized(name)].contains(normalized($0))
      } ?? name
    host = parts.count > 1 ? String(parts[1]) : nil
  }

  /// The components that the name refers to. Throws instead of returning an empty list.
  package func components(in world: World) throws(Problem) -> [Component] {
    let parts: [Component] = [.apiServer, .scheduler, .controllerManager, .etcd(0)]
    if world.isManaged, (parts + [.cloudControllerManager]).contains(where: { $0.name == program })
    {
      throw Problem(
        "\(program) belongs to the provider here: nobody else can get at it.",
        "这里的 \(program) 由云厂商管理，用户无法操作。")
    }
    if let part = world.component(named: program, on: host) { return [part] }
    if host == nil, world.controlPlaneNodes.isEmpty, !world.isLaboratory {
      if let part = parts.first(where: { $0.name == program }) { return [part] }
      let members = world.etcd.members
      if members.count > 1, let index = members.firstIndex(where: { $0.name == program }) {
        return [.etcd(index)]
      }
    }
    let host = if let host { host } else { try onlyHost(in: world) }
    let found = world.components(named: program, on: host)
    guard found.isEmpty else { return found }
    let names = Set(world.namedPrograms(on: host).map { $0.names[0] }).sortedByBytes()
    if names.isEmpty {
      throw Problem(
        "Nothing runs on \(host): name a machine, a pod or a container.",
        "\(host) 上没有进程：请指定机器、Pod 或容器。")
    }
    throw Problem(
      "\(host) has no process named \(program). It has: \(names.joined(separator: ", ")).",
      "\(host) 上没有 \(program)。现有：\(names.joined(separator: "、"))。")
  }

  /// The only machine that runs the program. Throws if there is none, or more than one.
  private func onlyHost(in world: World) throws(Problem) -> String {
    var hosts: [String] = []
    for host in world.machineNames
    where hosts.count < 2 && !world.components(named: program, on: host).isEmpty {
      hosts.append(host)
    }
    guard let first = hosts.first else {
      throw Problem("No component named \(program) is running here.", "这里没有运行名为 \(program) 的组件。")
    }
    if hosts.count == 1 { return first }
    throw Problem(
      "\(program) runs on several machines: say on which, such as \(program)@\(first) or \(program)@\(hosts[1]).",
      "多台机器上都有 \(program)：请指明机器，例如 \(program)@\(first) 或 \(program)@\(hosts[1])。")
  }
}
