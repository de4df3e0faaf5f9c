import Cluster
import Flags
import Messages
import Tree

// What a Compose command records so that the `why` command can explain it later. None of it is
// printed. A `Reason` whose subject is `.command` is about the command line that just ran.
extension ComposeRun {
  /// The files and definition that a service's containers come from, to be stored with them.
  func sources(of service: ComposeService) -> DockerSources {
    var sources: DockerSources = loaded
    sources.definition = service.definition
    sources.assignments = project.envFiles[service.name]?.assignments ?? []
    sources.files.merge(project.envFiles[service.name]?.files ?? [:]) { $1 }
    return sources
  }

  /// Why a container is replaced by one with these options.
  func recreation(of old: DockerContainer, as options: DockerCreateOptions, isForced: Bool)
    -> Reason
  {
    let setting: Setting
    let cause: Text
    if isForced {
      let flag: String =
        "--"
        + (["always-recreate-deps", "renew-anon-volumes"].first(where: flags.bool)
          ?? "force-recreate")
      setting = .flag(flag)
      cause = Text("the command has " + flag, "命令中带有 " + flag)
    } else if let change = ServiceChange(
      from: old.createOptions.sources.definition, to: options.sources.definition)
    {
      setting = change.setting
      cause = change.clause
    } else if old.createOptions.labels[Self.hashLabel] == options.labels[Self.hashLabel] {
      setting = .image(options.image)
      cause = Text("\(options.image) now names a different image", "\(options.image) 现在指向另一个镜像")
    } else {
      setting = .network
      cause = Text("a network, volume or container that it refers to changed", "它引用的网络、卷或容器变了")
    }
    return Reason(
      .command, .applies(setting),
      Text(
        "Compose re-created container \(options.name) because " + cause.english,
        "Compose 重新创建了容器 \(options.name)：" + cause.chinese),
      severity: .remark)
  }

  /// Why a service has no container.
  func absence(of name: String) -> Reason {
    let rule: Reason.Rule = .missing(.object(kind: "service", name: name))
    guard let service = try? project.service(name) else {
      let intendedService: String? = project.services.first {
        $0.containerName == name || name.hasPrefix("\(project.name)-\($0.name)-")
      }?.name
      return Reason(
        .command, rule,
        Text("Project \(project.name) has no service \(name)", "项目 \(project.name) 中没有服务 \(name)"),
        fix: Text("Use a key under services, not a container's name", "使用 services 下的键名，而不是容器名")
      ).suggesting(
        intendedService ?? Spelling.nearest(to: name, among: project.services.map(\.name)))
    }
    if let profile = service.definition["profiles"]?.asList.first?.scalarText {
      return Reason(
        .command, .applies(.field("profiles")),
        Text(
          "Service \(name) has the profile \(profile), so a plain docker compose up skips it",
          "服务 \(name) 属于 profile \(profile)，普通的 docker compose up 会跳过它"),
        fix: Text(
          "Add --profile \(profile) before up, or name the service",
          "在 up 之前加上 --profile \(profile)，或直接指定该服务"))
    }
    return Reason(
      .command, rule,
      Text(
        "Project \(project.name) has no container of service \(name)",
        "项目 \(project.name) 中没有服务 \(name) 的容器"),
      fix: Text(
        "Start it with up -d, or use the same -p, -f and directory as when you started it",
        "用 up -d 启动它，或使用与启动时相同的 -p、-f 和目录"), evidence: [Evidence("docker compose ls -a")])
  }

  static func missingHealthCheck(of container: DockerContainer) -> Reason {
    Reason(
      .command, .missing(.field("healthcheck"), namedBy: .field("depends_on")),
      Text(
        "condition: service_healthy waits for a health check, but neither service \(container.service) nor its image has one",
        "condition: service_healthy 要等待健康检查，但服务 \(container.service) 和它的镜像都没有定义健康检查"),
      fix: container.fix("test: COMMAND", flag: "--health-cmd", key: "healthcheck"),
      evidence: [
        Evidence(container.composeCommand("config " + container.service)).lacking("healthcheck:")
      ])
  }
}
