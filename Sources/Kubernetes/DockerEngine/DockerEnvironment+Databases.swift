import Files
import Messages
import Tree

// The database images read their init scripts and most variables only while the data directory is empty.
extension DockerEnvironment {
  mutating func recordDatabaseSetup(of container: DockerContainer, on index: Int) {
    guard let mount = dataMount(of: container) else { return }
    let view: FileView = view(of: container, docker.engines[index])
    guard view.names(in: mount.target, files).isEmpty else { return }
    let setup: DatabaseSetup = setup(of: container, view)
    docker.engines[index].databaseSetups[mount.source] = setup
  }

  /// Detects an init script or variable that was ignored because the database already existed.
  package func skippedSetup(of container: DockerContainer, on engine: DockerEngine) -> Reason? {
    guard container.isRunning, let mount = dataMount(of: container),
      let first = engine.databaseSetups[mount.source]
    else { return nil }
    let present: DatabaseSetup = setup(of: container, view(of: container, engine))
    let script: String? = present.scripts.keys.sortedByBytes().first {
      FileNode.fileDiffers(first.scripts[$0], present.scripts[$0])
    }.map { DatabaseSetup.folder + "/" + $0 }
    let variable: String? = [
      "POSTGRES_USER", "POSTGRES_DB", "MYSQL_USER", "MYSQL_DATABASE", "MARIADB_USER",
      "MARIADB_DATABASE",
    ].first { present.variables[$0] != nil && present.variables[$0] != first.variables[$0] }
    guard let skipped = script ?? variable else { return nil }
    let isAnonymous: Bool = engine.volumes.contains { $0.name == mount.source && $0.isAnonymous }
    let data: Text =
      if mount.kind == .bind {
        Text(mount.source.fromHome, mount.source.fromHome + " ")
      } else if isAnonymous {
        Text("the anonymous volume at " + mount.target, mount.target + " 上的匿名卷")
      } else {
        Text("volume " + mount.source, mount.source + " 卷")
      }
    let removal: Text =
      mount.kind == .volume && container.composeService != nil
      ? Text(
        "run docker compose down -v and up -d, which deletes the data of all the project's volumes",
        "执行 docker compose down -v 再 up -d（项目所有卷中的数据都会丢失）")
      : Text("delete that data and re-create the container", "删除这些数据后重新创建容器")
    return Reason(
      .container(Place(container: container.id, on: engine.host)),
      .stale(script.map(Setting.file) ?? .variable(skipped)),
      Text(
        "Container \(container.name) skipped the new \(skipped), because \(data.english) already holds a database and the image initializes only an empty data directory",
        "容器 \(container.name) 跳过了新的 \(skipped)：\(data.chinese)中已有数据库，而镜像只初始化空的数据目录"),
      severity: .remark,
      fix: Text(
        "Make the change in SQL yourself, or " + removal.english,
        "手动用 SQL 完成这项修改，或" + removal.chinese),
      evidence: [
        Evidence(
          "docker inspect -f '{{json .Mounts}}' " + container.name,
          shows: isAnonymous ? mount.target : mount.source)
      ]
        + (script.map {
          first.scripts.isEmpty
            ? [Evidence("docker logs " + container.name).lacking("running " + $0)] : []
        } ?? []))
  }

  private func dataMount(of container: DockerContainer) -> DockerMount? {
    let folders: [String] = ["/var/lib/postgresql", "/var/lib/postgresql/data", "/var/lib/mysql"]
    return container.mounts.first {
      $0.kind != .tmpfs && folders.contains($0.target)
        && container.configuration.volumes.contains($0.target)
    }
  }

  private func setup(of container: DockerContainer, _ view: FileView) -> DatabaseSetup {
    var setup = DatabaseSetup(variables: container.configuration.variables)
    for name in view.names(in: DatabaseSetup.folder, files)
    where name.contains(".sql") || name.hasSuffix(".sh") {
      setup.scripts[name] = view.node(at: DatabaseSetup.folder + "/" + name, files)
    }
    return setup
  }
}
