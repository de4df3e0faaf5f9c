import Files
import Machines
import Resources
import Wire

/// A container's /etc/resolv.conf, which the kubelet writes by the pod's `dnsPolicy` (pkg/kubelet/network/dns).
package enum ResolverFile {
  /// The file of a machine of the LAN: the router's resolver, which knows nothing of the cluster.
  package static func ofMachine(server: String) -> String { "nameserver \(server)\n" }

  /// - Parameters:
  ///   - machine: the file of the pod's node.
  ///   - cluster: the address of the cluster's name server, `clusterDNS` of the kubelet.
  static func text(_ pod: Object<Pod>, machine: String, cluster: String) -> String {
    var servers = [cluster]
    var domains = ["\(pod.namespace).svc.cluster.local", "svc.cluster.local", "cluster.local"]
    var options: [(name: String, value: String?)] = [("ndots", "5")]
    let policy = pod.spec.dnsPolicy
    let isOwn = policy == "None"
    let lines = machine.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
    let inherited = lines.last { $0.first == "search" }?.dropFirst() ?? []
    domains += inherited
    if isOwn || policy == "Default" || policy == "ClusterFirst" && pod.spec.hostNetwork {
      servers = isOwn ? [] : lines.filter { $0.first == "nameserver" }.flatMap { $0.dropFirst() }
      domains = isOwn ? [] : Array(inherited)
      options = []
    }
    let config = pod.spec.rest["dnsConfig"]
    servers += (config?["nameservers"]?.array ?? []).compactMap(\.string)
    domains += (config?["searches"]?.array ?? []).compactMap(\.string)
    for option in config?["options"]?.array ?? [] {
      guard let name = option["name"]?.string else { continue }
      options.removeAll { $0.name == name }
      options.append((name, option["value"]?.string))
    }
    var text = domains.isEmpty ? "" : "search \(domains.joined(separator: " "))\n"
    text += servers.map { "nameserver \($0)\n" }.joined()
    if !options.isEmpty {
      let words = options.map { option in option.value.map { "\(option.name):\($0)" } ?? option.name
      }
      text += "options \(words.joined(separator: " "))\n"
    }
    return text
  }

  /// The file on a node's disk; nil while the node has its default.
  package static func edited(on disk: String, _ files: Disks) -> String? {
    guard case .node(let file)? = files[disk, "/etc/resolv.conf"] else { return nil }
    return file.text
  }
}

extension FileView {
  /// The files by which programs find names.
  package func nameFiles(_ files: Disks) -> [(path: String, text: String)] {
    ["/etc/hosts", "/etc/resolv.conf"].compactMap { path in
      let text = (try? find(path, files))?.node.text
      return text.map { (path, $0) }
    }
  }
}
