import Cluster
import Console
import CourseFormat
import Judging
import Tree

/// A `LessonStart` is a decoded `world` field, whose `setup` describes the machines and objects.
extension LessonStart {
  /// Adds cluster DNS if a check that must hold requests a Service by name, and the author left DNS unmentioned.
  ///
  /// Such a check could never pass without it, so no working lesson or task changes.
  /// - Parameter users: the steps, the question or the task that run in this world.
  mutating func addDNS(ifNeededBy users: [Entry], in world: Entry) {
    let checks: [Value] = users.flatMap { user in
      ["checks", "marks", "needs", "claims", "proves", "reach"].flatMap(user.value.list)
    }.flatMap { $0["when"]?.array ?? [$0] }
    // Leave alone a world that has DNS without CoreDNS (`hostedDNS`), is a network lab without a
    // cluster (`laboratory`), or runs its control plane in static pods.
    guard world["dns"] == nil, !setup.hostedDNS, setup.laboratory == nil,
      setup.controlPlane.isEmpty,
      checks.contains(where: requestsService)
    else { return }
    let commands: [Value] = users.flatMap { user in
      Step.setupFields.compactMap { user.value[$0] }
    }
    let texts: [String] =
      (setup.objects + commands + [world.value]).map(\.brief) + files.map(\.text)
    // Any of these strings shows that the author handles name resolution in some other way.
    let signs: [String] = ["coredns", "kube-dns", "dnsConfig", "hostAliases", "/etc/hosts"]
    guard !texts.contains(where: { text in signs.contains { text.contains($0) } }) else { return }
    setup.addClusterDNS()
    cached?.key.addsDNS = true
  }

  /// True for a `request` check that needs a successful connection from a pod to a Service's name.
  private func requestsService(_ check: Value) -> Bool {
    guard let target = check["request"]?.string, let source = check["from"]?.string,
      !source.hasPrefix("node/")
    else { return false }
    // A pattern might expect the request to fail, so it must clearly ask for a response.
    if let pattern = check["matches"] {
      guard check["path"] == nil,
        pattern["connected"] == true || pattern["status"]?.int != nil
          || pattern["body"]?["$contains"] != nil || pattern["body"]?["$word"] != nil
      else { return false }
    }
    let host: String = target.requestHost
    let labels: [Substring] = host.split(separator: ".")
    // A pod resolves these without DNS.
    let ownName: Substring = source.split(separator: "/").last ?? ""
    guard host != "localhost", host != ownName || !source.contains("pod"),
      !setup.nodes.contains(where: { $0.name == host }), host.first?.isLetter == true
    else { return false }
    return labels.count == 1 || labels.contains("svc") || labels.last == "default"
  }
}
