import Cluster
import Messages

/// Describes a Docker engine's events in one sentence each.
enum DockerText {
  static func sentence(_ request: DockerRequest, _ host: String) -> Text {
    Text("dockerd on \(host) handles \(request.title)", "\(host) 上的 dockerd 处理 \(request.title)")
  }

  static func sentence(_ wake: DockerWake, _ host: String) -> Text {
    switch wake {
    case .fetched(let image, _):
      Text(
        "BuildKit on \(host) has fetched \(image)", "\(host) 上的 BuildKit 下载完 \(image)")
    case .pulled(let image, _):
      Text("dockerd on \(host) has pulled \(image)", "\(host) 上的 dockerd 拉取完 \(image)")
    case .kill(let id, _):
      Text(
        "dockerd on \(host) stops waiting for container \(id.prefix(12)) to exit",
        "\(host) 上的 dockerd 不再等待容器 \(id.prefix(12)) 结束")
    case .restart(let id):
      Text(
        "dockerd on \(host) restarts container \(id.prefix(12))",
        "\(host) 上的 dockerd 重新启动容器 \(id.prefix(12))")
    case .remove(let id):
      Text(
        "dockerd on \(host) removes the exited container \(id.prefix(12))",
        "\(host) 上的 dockerd 删除已结束的容器 \(id.prefix(12))")
    case .check(let id, _):
      Text(
        "dockerd on \(host) checks the health of container \(id.prefix(12))",
        "\(host) 上的 dockerd 检查容器 \(id.prefix(12)) 的健康状况")
    case .endCheck(let id, _):
      Text(
        "dockerd on \(host) checks whether a health check of container \(id.prefix(12)) has timed out",
        "\(host) 上的 dockerd 查看容器 \(id.prefix(12)) 的健康检查是否超时")
    case .swarm(.beat):
      Text("the swarm leader checks which nodes are reachable", "Swarm 的 leader 检查各节点是否在线")
    case .swarm(.prepared(let task)):
      Text(
        "a node has pulled the image of task \(task.prefix(12))", "节点已准备好任务 \(task.prefix(12)) 的镜像")
    case .swarm(.begin(let task)):
      Text(
        "the restart delay of swarm task \(task.prefix(12)) has elapsed",
        "Swarm 任务 \(task.prefix(12)) 等待结束，可以启动")
    case .swarm(.goOn):
      Text("the swarm continues an update", "Swarm 继续滚动更新")
    }
  }
}
