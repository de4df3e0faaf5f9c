import Files
import Machines
import Resources
import Wire

/// A container's /etc/resolv.conf, which the kubelet writes by the pod's `dnsPolicy` (pkg/kubelet/network/dns).
package enum ResolverFile {
  /// The file of a machine on the LAN. It names the router's resolver, which does not know the
  /// cluster's names.
  package static func ofMachine(server: String) -> String { "nameserver \(server)\n" }

  /// - Parameters:
  ///   - machine: The contents of the node's `/etc/resolv.conf`.
  ///   - cluster: The address of the cluster's DNS server (the kubelet's `clusterDNS`).
  static func text(_ pod: Object<Pod>, machine: String, cluster: String) -> String {
    var servers = [cluster]
    var domains = ["\(pod.namespace).svc.cluster.local", "svc.cluster.local", "cluster.local"]
    var options: [(name: String, value: String?)] = [("ndots", "5")]
    let policy = pod.spec.dnsPolicy
    let isPolicyNone = policy == "None"
    let lines = machine.split(separator: "\n").map { $0.split(separator: " ").map(String.init) }
    let inherited = lines.last { $0.first == "search" }?.dropFirst() ?? []
    domains += inherited
    if isPolicyNone || policy == "Default" || policy == "ClusterFirst" && pod.spec.hostNetwork {
      servers =
        isPolicyNone ? [] : lines.filter { $0.first == "nameserver" }.flatMap { $0.dropFirst() }
      domains = isPolicyNone ? [] : Array(inherited)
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

  /// Returns the file on a node's disk, or nil if the node still has the default.
  package static func edited(on disk: String, _ files: Disks) -> String? {
    guard case .node(let file)? = files[disk, "/etc/resolv.conf"] else { return nil }
    return file.text
  }
}

extension FileView {
  /// The files that programs use to resolve names.
  package func nameFiles(_ files: Disks) -> [(path: String, text: String)] {
    ["/etc/hosts", "/etc/resolv.conf"].compactMap { path in
      let text = (try? find(path, files))?.node.text
      return text.map { (path, $0) }
    }
  }
}
