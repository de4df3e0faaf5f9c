import Cluster
import Resources
import Tree

// Why something that an object asks for is not happening, although nothing has failed.
extension Console {
  func pendingText(of record: any Record) -> String {
    let reasons: [Text?] = [
      finalizers(of: record), (record as? Object<Service>).flatMap(loadBalancer),
      standstill(of: record.tree, kind: record.resource.kind),
    ]
    return reasons.compactMap { $0.map { $0[language] + "\n" } }.joined()
  }

  private func finalizers(of record: any Record) -> Text? {
    guard record.metadata.isBeingDeleted else { return nil }
    let names: String = record.metadata.finalizers.joined(separator: ", ")
    if !names.isEmpty {
      return Text(
        "It isn't deleted yet, because it still has finalizers: \(names).",
        "该对象尚未删除，因为还有 finalizer：\(names)。")
    }
    guard let node = (record as? Object<Pod>)?.spec.nodeName, world.faults.cutOff.contains(node)
    else { return nil }
    return Text(
      "It isn't deleted yet, because \(node) can't be reached to confirm that it has stopped.",
      "该 Pod 尚未删除，因为 \(node) 失联，无法确认容器已经停止。")
  }

  private func loadBalancer(of service: Object<Service>) -> Text? {
    guard service.spec.type == "LoadBalancer", !service.metadata.isBeingDeleted,
      (service.status.loadBalancer["ingress"]?.array ?? []).isEmpty
    else { return nil }
    let reason: Text
    if let name = service.spec.rest["loadBalancerClass"]?.string {
      reason = Text(
        "no controller here handles its loadBalancerClass, \(name)",
        "这里没有控制器处理它的 loadBalancerClass（\(name)）")
    } else if !world.hasCloud {
      reason = Text(
        "this cluster has no cloud controller to create a load balancer", "这个集群没有能创建负载均衡器的云控制器")
    } else if world.faults.isAway(.cloudControllerManager) {
      reason = Text("no load balancer is being created", "负载均衡器还没有开始创建")
    } else {
      reason = Text(
        "the cloud has not created the load balancer yet; type forward to wait for it",
        "云平台还没有创建好负载均衡器，输入 forward 可等待创建完成")
    }
    return Text(
      "Its external IP is pending: \(reason.english).", "外部 IP 仍为 pending：\(reason.chinese)。")
  }

  private func standstill(of tree: Value, kind: String) -> Text? {
    if tree["spec"]?["paused"] == .bool(true) {
      return Text(
        "Its rollout is paused, so changes to the pod template have no effect yet.",
        "滚动更新已暂停，因此对 Pod 模板的修改暂不生效。")
    }
    if tree["spec"]?["suspend"] == .bool(true) {
      return Text("It is suspended, so it starts nothing.", "该对象已挂起，因此不会启动任何任务。")
    }
    // These report what holds them up in a condition.
    guard ["HorizontalPodAutoscaler", "Gateway", "APIService"].contains(kind),
      let condition = tree["status"]?["conditions"]?.array?.first(where: {
        let isLimit: Bool = $0["type"]?.string == "ScalingLimited"
        return $0["status"]?.string == (isLimit ? "True" : "False")
          || $0["reason"]?.string == "ScaleDownStabilized"
      })
    else { return nil }
    let (name, message): (String, String) = (
      condition["reason"]?.string ?? "", condition["message"]?.string ?? ""
    )
    return Text("It is held back (\(name)): \(message)", "该对象受到限制（\(name)）：\(message)")
  }
}
