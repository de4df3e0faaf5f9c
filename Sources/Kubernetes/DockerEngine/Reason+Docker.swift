import Messages
import Tree

extension Reason {
  /// Points out the name that was probably meant.
  package func suggesting(_ name: String?) -> Reason {
    guard let name else { return self }
    var reason: Reason = self
    reason.sentence = Text(
      "\(sentence.english); the nearest name is \(name)", "\(sentence.chinese)；最接近的名称是 \(name)")
    return reason
  }

  package static func missing(network name: String, among all: [DockerNetwork]) -> Reason {
    let names: [String] = all.map(\.name)
    return Reason(
      .command, .missing(.object(kind: "network", name: name)),
      Text("Network \(name) doesn't exist", "网络 \(name) 不存在"),
      fix: Text(
        "Correct the name (Compose adds PROJECT_ to it), or run docker network create \(name)",
        "改正名称（Compose 会加上“项目名_”前缀），或执行 docker network create \(name)"),
      evidence: [Evidence("docker network ls")]
    ).fixed(by: "docker network create " + name).suggesting(
      names.first { $0.hasSuffix("_" + name) } ?? Spelling.nearest(to: name, among: names))
  }

  static func missing(container name: String, among all: [DockerContainer]) -> Reason {
    let meant = all.last {
      $0.composeService == name || ($0.createOptions.image + ":").hasPrefix(name + ":")
    }
    return Reason(
      .command, .missing(.object(kind: "container", name: name)),
      Text("No container is named \(name)", "没有名为 \(name) 的容器"),
      fix: Text(
        "Name a container, not an image or a Compose service; --rm removes one when it exits",
        "写容器的名称，而不是镜像或 Compose 服务的名称；--rm 会在容器退出时删除它"), evidence: [Evidence("docker ps -a")]
    ).suggesting(meant?.name ?? Spelling.nearest(to: name, among: all.map(\.name)))
  }

  static func nameInUse(by other: DockerContainer) -> Reason {
    Reason(
      .command, .taken(.flag("--name"), by: .object(kind: "container", name: other.name)),
      Text(
        "Container \(other.name) already exists (\(other.state)) and keeps its name",
        "容器 \(other.name) 已存在（\(other.state)），仍占用着这个名称"),
      fix: Text(
        "Remove it with docker rm -f \(other.name), or choose another name",
        "用 docker rm -f \(other.name) 删除它，或换一个名称"), evidence: [other.listing]
    ).fixed(by: "docker rm -f " + other.name)
  }

  static func allocated(
    _ port: DockerPort, of container: DockerContainer, to holder: DockerContainer
  ) -> Reason {
    let name: String = holder.name
    let sources: DockerSources = container.createOptions.sources
    let lists: [String] = sources.composeFiles.filter {
      sources.documents[$0]?[["services", container.composeService ?? "", "ports"]]?.array != nil
    }
    var fix = Text(
      "Stop \(name), or change the host port, which is left of the colon",
      "停止 \(name)，或改用别的宿主机端口（冒号左边的数字）")
    if holder.composeService != nil, holder.composeService == container.composeService,
      holder.composeProject == container.composeProject
    {
      fix = Text(
        "Replicas can't share a host port, so list only \(port.container) under ports, or a range of host ports",
        "多个副本不能共用一个宿主机端口，请在 ports 中只写 \(port.container)，或使用宿主机端口范围")
    } else if lists.count > 1, let last = lists.last?.asTyped {
      fix = Text(
        "Compose adds the ports in \(last) to the earlier ones; write ports: !override there to replace them, or stop \(name)",
        "Compose 会把 \(last) 中的 ports 追加到原有列表；要替换请在那里写 ports: !override，或者停止 \(name)")
    }
    return Reason(
      .command, .taken(.port(Int(port.host)), by: .object(kind: "container", name: name)),
      Text(
        "Container \(name) already publishes host port \(port.host)",
        "容器 \(name) 已发布宿主机端口 \(port.host)"),
      fix: fix, evidence: [Evidence("docker ps --filter publish=\(port.host)", shows: name)])
  }

  static func unknownUser(of container: DockerContainer, on host: String) -> Reason {
    let user: String = container.configuration.user
    return Reason(
      .container(Place(container: container.id, on: host)),
      .missing(.object(kind: "user", name: user), namedBy: .flag("--user")),
      Text(
        "The image has no user or group \(user); Docker looks the name up in the image, not on the host, and doesn't create it",
        "镜像中没有用户或组 \(user)；Docker 在镜像中而不是宿主机上查找该名称，也不会自动创建"),
      fix: Text(
        "Use a numeric ID, or create the user with RUN adduser first",
        "改用数字 ID，或先用 RUN adduser 创建该用户"))
  }

  static func inUse(_ kind: String, _ name: String, by user: DockerContainer) -> Reason {
    Reason(
      .command,
      .taken(.object(kind: kind, name: name), by: .object(kind: "container", name: user.name)),
      Text(
        "Container \(user.name) (\(user.state)) still uses \(name)",
        "容器 \(user.name)（\(user.state)）仍在使用 \(name)"),
      fix: Text(
        "Remove the container first with docker rm -f \(user.name)",
        "先用 docker rm -f \(user.name) 删除该容器"), evidence: [user.listing]
    ).fixed(by: "docker rm -f " + user.name)
  }
}

extension String {
  /// A path of the host as it is typed in the learner's home directory.
  package var asTyped: String { String(trimmingPrefix(ShellSession.home + "/")) }

  /// A path of the host, with `~` for the learner's home directory.
  package var fromHome: String {
    hasPrefix(ShellSession.home + "/") ? "~" + dropFirst(ShellSession.home.count) : self
  }
}
