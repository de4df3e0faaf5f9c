import Files
import Machines
import Messages
import Resources
import Store

// Reasons for components that run, but whose state on the node is missing or overridden.
extension World {
  /// The static pod manifests that have no effect, because a later file defines the same pod differently.
  package func overriddenManifests(on node: String, of key: ObjectKey? = nil) -> [Reason] {
    let reader: StaticPodReader = staticPodReader(on: node)
    guard reader.paths.count > kubelets[node]?.statics.count ?? 0 else {
      return []
    }
    let manifests: [(name: String, pod: Object<Pod>)] = reader.paths.compactMap { path in
      (try? reader.staticPod(inFile: path)).map { (FilePath.split(path).name, $0) }
    }
    let folder: String = StaticPodManifests.directory
    return manifests.compactMap { name, pod in
      guard key == nil || key == pod.key,
        let last = manifests.last(where: { $0.pod.key == pod.key }),
        last.pod.uid != pod.uid
      else { return nil }
      // A backup usually has the longer name, and it does no harm if it is the one that loses.
      return Reason(
        .machine(node),
        .overridden(.file(folder + "/" + name), by: .file(folder + "/" + last.name)),
        Text(
          "\(last.name) overrides \(name) on \(node): both define the same static pod, and the kubelet uses the file whose name sorts last",
          "\(node) 上的 \(last.name) 覆盖了 \(name)：两个文件定义了同名的静态 Pod，kubelet 只使用文件名排在最后的那个"),
        severity: last.name.count < name.count ? .remark : .fault,
        fix: Text("Move the backup out of \(folder)", "把备份文件移出 \(folder)"),
        evidence: [.on(node, "sudo ls " + folder, shows: last.name)])
    }
  }

  /// A Node that was deleted while its kubelet ran. The kubelet registers once for each start (`registrationCompleted`
  /// in pkg/kubelet/kubelet_node_status.go), so a real cluster needs an operator too.
  package func missingNode(_ name: String) -> Reason? {
    guard kubelets[name]?.reports.machine != nil, !faults.isDownOrHung(.kubelet(name)),
      api.store.get(Node.self, ObjectKey("", name)) == nil
    else { return nil }
    return Reason(
      .machine(name), .missing(.object(kind: "Node", name: name)),
      Text(
        "Node \(name) was deleted, and its kubelet registers it only at startup",
        "节点 \(name) 已被删除，而 kubelet 只在启动时注册节点"),
      fix: Text(
        "To bring it back, run sudo systemctl restart kubelet on \(name)",
        "要让它重新加入，请在 \(name) 上运行 sudo systemctl restart kubelet"),
      evidence: [Evidence("kubectl get node " + name, shows: "NotFound")])
  }

  /// A Node that was created through the API, without a machine. Kubernetes keeps it until someone deletes it.
  package func missingMachine(_ name: String) -> Reason? {
    guard kubelets[name] == nil, !machineNames.contains(name),
      api.store.get(Node.self, ObjectKey("", name)) != nil
    else { return nil }
    return Reason(
      .machine(name), .missing(.object(kind: "kubelet", name: name)),
      Text(
        "Node \(name) is only an object: no machine runs a kubelet with that name",
        "节点 \(name) 只是一个对象：没有机器以这个名称运行 kubelet"),
      fix: Text(
        "Run kubectl delete node \(name), and run its pods on another node",
        "运行 kubectl delete node \(name)，并把它的 Pod 改到其他节点上运行"),
      evidence: [Evidence("kubectl get node " + name, shows: name)])
  }

  /// A VXLAN device that was deleted while its flanneld ran.
  package func missingFlannelDevice(on node: String) -> Reason? {
    guard let fabric = network?.fabric,
      let namespace = fabric.namespace(named: node).map(fabric.space),
      namespace.flannel?.backend == .vxlan, namespace.device(named: "flannel.1") == nil
    else { return nil }
    return Reason(
      .component(.unit("flanneld", on: node)), .missing(.object(kind: "device", name: "flannel.1")),
      Text(
        "\(node) has no flannel.1 device, which flanneld creates when it starts",
        "\(node) 上没有 flannel.1 设备，该设备由 flanneld 在启动时创建"),
      fix: controlPlane == nil
        ? Text("Restart flanneld on \(node)", "重启 \(node) 上的 flanneld")
        : Text("Delete the network add-on's pod on \(node)", "删除 \(node) 上网络插件的 Pod"),
      evidence: [.on(node, "ip link").lacking("flannel.1")])
  }
}
