import Files
import Messages

// Explains why a container cannot read or write a path.
extension ContainerAccount {
  /// Explains a failed file access. Returns nil if the cause is unknown or no longer applies.
  func refusal(_ problem: FileProblem, of path: String, _ access: FileUser.Access, _ user: FileUser)
    -> Reason?
  {
    let volume: ContainerVolume? = surroundings.volumes.holding(path)
    switch problem {
    case .isFolder:
      return volume?.point == path && FilePath.split(path).name.contains(".")
        ? misplacedMount(path) : nil
    case .readOnly: return readOnly(path, volume)
    case .noSpace:
      guard let volume else { return nil }
      return Reason(
        subject, .invalid(.mount(volume.point)),
        titled(
          Text("writes \(path), but \(volume.title) is full", "要写入 \(path)，但 \(volume.title) 已满")),
        fix: Text("Raise its size limit, or write less", "提高它的容量上限，或减少写入"),
        evidence: mountEvidence(volume.point))
    case .denied, .notAllowed: break
    default: return nil
    }
    if user.user == 0, !user.has(.chown) {
      return Reason(
        subject,
        .denied(
          .file(path), by: isPod ? .field("securityContext.capabilities") : .flag("--cap-drop")),
        titled(
          Text(
            "runs as root with its capabilities dropped, so it may not change \(path)",
            "以 root 运行但去掉了 capabilities，因此无权修改 \(path)")),
        fix: Text(
          "Add back CHOWN, SETUID and SETGID, or use an image that needs no root",
          "加回 CHOWN、SETUID 和 SETGID，或换用不需要 root 的镜像"),
        evidence: specEvidence(isPod ? "drop:" : "CapDrop"))
    }
    let id: Int64 = user.user
    let rule: Reason.Rule = .denied(
      .file(path), by: isPod ? .field("securityContext.runAsUser") : .flag("--user"))
    if problem == .notAllowed {
      return Reason(
        subject, rule,
        titled(
          Text(
            "runs as user \(id), who may not change the owner or mode of \(path)",
            "以用户 \(id) 运行，无权修改 \(path) 的属主或权限")),
        fix: Text(
          "Do that as root, in the Dockerfile\(isPod ? " or an init container, or set fsGroup" : "")",
          "在 Dockerfile \(isPod ? "或 init 容器" : "")中以 root 完成这一步\(isPod ? "，或设置 fsGroup" : "")"))
    }
    // Find the nearest ancestor that the user can reach. Its permissions block the access.
    var blocking: String = path
    while blocking != "/",
      (try? lookup.search.view.find(blocking, lookup.search.disks, as: user)) == nil
    { blocking = FilePath.absolute("..", in: blocking) }
    guard let node = node(at: blocking),
      !user.may(access, node) || node.isFolder && !user.may(.execute, node)
    else { return nil }
    let mode = String(node.mode & 0o777, radix: 8)
    var evidence: [Evidence] = execEvidence(
      ["stat", "-L", "-c", "user %u mode %a", blocking], reading: blocking,
      shows: "user \(node.user) mode")
    var remedy = Text("chown", " chown ")
    if case .host(let source)? = volume?.kind {
      if evidence.isEmpty {
        evidence = [.on(place.machineName, "sudo ls -ldn " + shellQuoted(source))]
      }
      remedy = Text(
        "chown on \(source) of \(place.machineName)\(isPod ? " (fsGroup does not apply to a hostPath)" : "")",
        " \(place.machineName) 上对 \(source) 的 chown\(isPod ? "（fsGroup 对 hostPath 无效）" : " ")")
    } else if isPod, let volume {
      let tool: String = volume.kind == .generated ? "defaultMode" : "chown"
      remedy = Text("\(tool) or fsGroup", " \(tool) 或 fsGroup ")
    }
    return Reason(
      subject, rule,
      titled(
        Text(
          "runs as user \(id), but \(blocking) belongs to user \(node.user) and has mode \(mode)",
          "以用户 \(id) 运行，但 \(blocking) 属于用户 \(node.user)，权限为 \(mode)")),
      fix: Text(
        "Give user \(id) access with \(remedy.english), or change \(isPod ? "runAsUser" : "the user") or the image",
        "通过\(remedy.chinese)让用户 \(id) 有权访问，或更换用户或镜像"),
      evidence: evidence)
  }

  private func readOnly(_ path: String, _ volume: ContainerVolume?) -> Reason? {
    let folder: String = FilePath.absolute("..", in: path)
    guard let volume else {
      guard lookup.search.view.mounts.first?.isReadOnly == true else {
        return Reason(
          subject, .denied(.file(path)),
          titled(
            Text("writes \(path), which the runtime mounts read-only", "要写入 \(path)，但运行时以只读方式挂载了它")),
          fix: Text(
            "Write elsewhere; kernel settings need sysctls or a privileged container",
            "改写到别处；修改内核参数需要 sysctls 或特权容器"))
      }
      let field: String = isPod ? "readOnlyRootFilesystem" : "--read-only"
      return Reason(
        subject,
        .denied(.file(path), by: isPod ? .field("securityContext." + field) : .flag(field)),
        titled(Text("writes \(path), but \(field) forbids that", "要写入 \(path)，但 \(field) 禁止写入")),
        fix: Text(
          "Mount a writable volume (\(isPod ? "emptyDir" : "tmpfs")) at \(folder), or write elsewhere",
          "在 \(folder) 挂载可写的卷，或改写到别处"),
        evidence: specEvidence(isPod ? field + ": true" : "\"ReadonlyRootfs\": true"))
    }
    let isAlwaysReadOnly: Bool = volume.kind == .generated
    return Reason(
      subject, .denied(.file(path), by: .mount(volume.point)),
      titled(
        Text(
          "writes \(path), but the volume at \(volume.point) is read-only\(isAlwaysReadOnly ? ", as one from \(volume.title) always is" : "")",
          "要写入 \(path)，但 \(volume.point) 上的卷是只读的\(isAlwaysReadOnly ? "，来自 \(volume.title) 的卷总是如此" : "")"
        )),
      fix: isAlwaysReadOnly
        ? Text(
          "Copy its files to an emptyDir first, or write elsewhere; instead of chmod, set defaultMode",
          "先把其中的文件复制到 emptyDir，或改写到别处；chmod 请改用 defaultMode")
        : Text("Make the mount writable, or write elsewhere", "把挂载改为可写，或改写到别处"),
      evidence: mountEvidence(volume.point))
  }

  /// Explains a mount that puts a file over a directory, or a directory over a file.
  func misplacedMount(_ path: String) -> Reason {
    let search: ProgramSearch = lookup.search
    let image = FileView(search.view.mounts.filter { $0.point == "/" })
    let isOverFolder: Bool = (try? image.find(path, search.disks))?.node.isFolder == true
    let isFile: Bool = isOverFolder && node(at: path)?.isFolder != true
    if !isPod, !isOverFolder, node(at: path)?.isFile == true {
      let command: String =
        isComposeService ? "docker compose up -d" : "docker start " + surroundings.name
      return Reason(
        subject, .stale(.mount(path)),
        titled(
          Text(
            "failed while the source of \(path) was a directory, and has not started since it became a file",
            "启动失败时 \(path) 的来源还是目录；来源改成文件之后，它还没有重新启动")),
        fix: Text("Run " + command, "执行 " + command), evidence: mountEvidence(path)
      ).fixed(by: command)
    }
    var problem: Text =
      isFile
      ? Text(
        "mounts a file at \(path), where its image has a directory", "把文件挂载到了 \(path)，但镜像中该路径是目录")
      : Text("mounts a directory at \(path) where a file belongs", "在 \(path) 把目录挂载到了文件的位置")
    if !isPod, case .host(let source)? = surroundings.volumes.holding(path)?.kind,
      !isFile, node(at: path)?.isFile != true, search.view.names(in: path, search.disks).isEmpty
    {
      problem = Text(
        "\(problem.english): the host has no file \(source), only an empty directory of that name",
        "\(problem.chinese)：宿主机上没有文件 \(source)，只有一个同名的空目录")
    }
    let remedy: Text =
      isPod
      ? Text("set subPath to its exact key", "把 subPath 设为准确的键名")
      : Text(
        "give its exact path, remove any directory in its place, and start it again",
        "写出准确的路径，删除占用该路径的目录，再重新启动")
    return Reason(
      subject, .invalid(.mount(path)),
      titled(problem),
      fix: isFile
        ? Text("Add the file's name to the mount's target path", "在挂载的目标路径后加上文件名")
        : Text(
          "To mount one file, \(remedy.english); a source that does not exist becomes a directory",
          "要挂载单个文件，请\(remedy.chinese)；不存在的来源会被创建为目录"),
      evidence: mountEvidence(path))
  }
}
