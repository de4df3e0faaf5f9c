import Cluster
import Machines
import Messages
import Resources

// Explains, for `why`, a failed request to localhost by the state of a `kubectl port-forward`.
// `port` is the port that the client used, and `machine` is its host.
extension RequestReasons {
  /// Nil unless the request was meant for a `kubectl port-forward`.
  var forwardCauses: [Reason]? {
    let all: [PortForward] = world.portForwards.filter { $0.place == request.place }
    // Match a forward by its local port, or by its remote port in case the two were confused. A
    // Docker container that publishes the port is the likelier target.
    guard request.stages.address?.isLoopback == true,
      let forward = all.last(where: { $0.local == port })
        ?? all.last(where: { $0.state == .running && $0.remote == port }),
      world.docker.engine(on: machine)?.containers.contains(where: {
        $0.createOptions.ports.contains { $0.host == port }
      }) != true
    else { return nil }
    let pod: Object<Pod>? = world.api.store.get(Pod.self, forward.pod)
    let again = Text(
      "Run kubectl port-forward again, and leave it running (end the line with &)",
      "重新执行 kubectl port-forward，并让它保持运行（在行尾加 &）")
    switch forward.state {
    case .running:
      guard forward.local != port, forward.local != 0 else {
        return request.stages.failure == .connection(.connectionRefused) ? [] : nil
      }
      return [
        Reason(
          subject, .mismatch(.command, wanted: "\(port)", found: "\(forward.local)"),
          Text(
            "kubectl port-forward listens on local port \(forward.local); \(port) is the pod's port (LOCAL:REMOTE)",
            "kubectl port-forward 监听的是本地端口 \(forward.local)，\(port) 是 Pod 的端口（本地:远端）"),
          fix: Text("Use localhost:\(forward.local)", "改用 localhost:\(forward.local)"),
          evidence: [Evidence("ss -ltn", shows: ":\(forward.local)")])
      ]
    case .refused:
      let service: Object<Service>? = forward.service.flatMap {
        world.api.store.get(Service.self, $0)
      }
      guard let pod else { return [] }
      guard let service else { return listenerCauses(in: pod, forward.remote) }
      return service.spec.ports.filter { pod.spec.port($0) == Int32(forward.remote) }.compactMap {
        world.reason(of: service, $0, hasFailed: true)
      }
    case .podGone:
      return [
        Reason(
          subject, .unavailable(.program("kubectl port-forward")),
          Text(
            "kubectl port-forward stays with the one pod that it chose when it started, and Pod \(forward.pod.name) is gone",
            "kubectl port-forward 只连接启动时选定的那个 Pod，而 Pod \(forward.pod.name) 已不存在"),
          fix: again, evidence: [.kubectl("get pods", in: forward.pod.namespace)])
      ]
    case .stopped:
      return [
        Reason(
          subject, .unavailable(.program("kubectl port-forward")),
          Text(
            "Local port \(port) is open only while kubectl port-forward runs, and it has ended",
            "本地端口 \(port) 只在 kubectl port-forward 运行期间开放，而该命令已经结束"),
          fix: again, evidence: [Evidence("ss -ltn").lacking("127.0.0.1:\(port)")])
      ]
    }
  }
}
