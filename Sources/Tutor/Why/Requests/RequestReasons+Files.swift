import Cluster
import Files
import Messages
import Servers

// Explains, for `why`, a file that a web server could not serve, by comparing it with the files of
// the server's container (`place`). `request.decision` records how nginx routed the request, and is
// nil for other servers.
extension RequestReasons {
  /// Explains a file that a web server did not find. `index` is the index file name that it
  /// appended to `path`, if any.
  func missingFile(_ path: String, _ index: String, at place: Place) -> Reason? {
    let view: FileView = world.fileView(at: place)
    func exists(_ path: String) -> Bool { (try? view.find(path, world.files)) != nil }
    let file: String = FilePath.absolute(path + index, in: "/")
    var existingAncestor: String = file
    while existingAncestor != "/", !exists(existingAncestor) {
      existingAncestor = FilePath.absolute("..", in: existingAncestor)
    }
    guard existingAncestor != file else { return nil }
    let server: Text = serverName(at: place)
    // The file exists without the location's prefix, so `root` was written where `alias` was meant.
    if let decision = request.decision, let root = decision.root, root.name == "root",
      let folder = root.arguments.first,
      decision.match == .prefix, let prefix = decision.location?.name, prefix.count > 1,
      exists(folder + "/" + decision.path.dropFirst(prefix.count))
    {
      return Reason(
        .container(place), .invalid(root.setting, value: folder),
        Text(
          "\(server.english) looks for \(file), because \(root.citation) appends the whole path, including \(prefix)",
          "\(server.chinese)查找的是 \(file)，因为 \(root.citation) 会拼上包括 \(prefix) 在内的完整路径"),
        fix: Text(
          "Use alias instead of root, which replaces the location's prefix",
          "把 root 改为 alias，alias 会替换掉 location 的前缀"),
        evidence: evidence(of: root, at: place) + world.execEvidence("ls " + folder, at: place))
    }
    if let reason = wrongServer(at: place) { return reason }
    let names: [String] = view.names(in: existingAncestor, world.files).filter {
      !$0.hasPrefix(".")
    }
    let list: String = names.prefix(5).joined(separator: ", ")
    var fix = Text(
      "Add \(file), or correct the URL, the volume mount or the server's root",
      "添加 \(file)，或改正 URL、卷的挂载或服务器的根目录")
    // A path without an extension beside index.html suggests a single-page application.
    if request.decision != nil, names.contains("index.html"),
      !FilePath.split(file).name.contains(".")
    {
      fix = Text(
        "Correct the URL or add the file; a single-page application needs `try_files $uri /index.html;`",
        "改正 URL 或添加该文件；单页应用则需要 `try_files $uri /index.html;`")
    }
    // For an empty bind mount, defer to the container's own reason, which names the host directory.
    let isEmptyInDocker: Bool = list.isEmpty && world.container(at: place) == nil
    var elsewhere: Reason? = investigation.fileReason(file, in: place)
    if isEmptyInDocker, case .overridden? = elsewhere?.rule { elsewhere = nil }
    elsewhere = elsewhere ?? investigation.account(at: place)?.unreadFiles(hasFailed: true)
    let absent = String(file.dropFirst(existingAncestor.count).split(separator: "/").first ?? "")
    let listing: [Evidence] = world.execEvidence(
      "ls " + existingAncestor, at: place, shows: names.first ?? "")
    return Reason(
      subject, .missing(.file(file)),
      Text(
        "\(server.english) finds nothing to serve at \(path): \(existingAncestor) \(list.isEmpty ? "is empty" : "has " + list)",
        "\(server.chinese)在 \(path) 找不到可提供的文件：\(existingAncestor) \(list.isEmpty ? "是空的" : "中是 " + list)"
      ),
      fix: fix,
      evidence: (request.decision?.root.map { evidence(of: $0, at: place) } ?? [])
        + (names.contains { $0.contains(absent) } ? listing : listing.map { $0.lacking(absent) })
    ).owned(by: .container(place)).because(elsewhere).blocked(
      by: isEmptyInDocker ? [.container(place)] : [])
  }

  /// Reports the first component of `path` whose permissions deny the server's user.
  func unreadableFile(_ path: String, _ user: Int64, at place: Place) -> Reason? {
    let view: FileView = world.fileView(at: place)
    var prefix: String = ""
    for part in path.split(separator: "/") {
      prefix += "/" + part
      guard let node = (try? view.find(prefix, world.files))?.node else { return nil }
      // A directory on the way needs the search bit, and the file itself the read bit.
      let needed: Int = (prefix == path ? 0o4 : 0o1) << (node.user == user ? 6 : 0)
      if Int(node.mode) & needed != 0 { continue }
      let server: Text = serverName(at: place)
      let mode = String(node.mode & 0o777, radix: 8)
      return Reason(
        subject, .denied(.file(prefix)),
        Text(
          "\(server.english) reads files as user \(user), but \(prefix) belongs to user \(node.user) and has mode \(mode), so permission is denied",
          "\(server.chinese)以用户 \(user) 读取文件，但 \(prefix) 属于用户 \(node.user)，权限为 \(mode)，因此无权访问"),
        fix: Text(
          "Make it readable at its source: chmod a+rX, or a volume's defaultMode",
          "在它的来源处开放读权限：chmod a+rX，或调整卷的 defaultMode"),
        evidence: world.execEvidence(
          "stat -L -c 'mode %a' " + prefix, at: place, shows: "mode " + mode)
      ).owned(by: .container(place))
    }
    return nil
  }

  /// Reports a server block that has a location for the path but was not selected by the Host
  /// header.
  private func wrongServer(at place: Place) -> Reason? {
    guard let decision = request.decision, let used = decision.server,
      let other = decision.serverWithLocation
    else { return nil }
    let server: Text = serverName(at: place)
    return Reason(
      .container(place),
      .overridden(
        .directive("server", file: other.file), by: .directive("server", file: used.file)),
      Text(
        "\(server.english) answers Host \(decision.host) with the server block at \(used.file):\(used.line), not the one at \(other.file):\(other.line) that handles \(decision.path)",
        "\(server.chinese)用 \(used.file):\(used.line) 的 server 块处理 Host \(decision.host)，而能处理 \(decision.path) 的是 \(other.file):\(other.line) 的 server 块"
      ),
      fix: Text(
        "Send a Host that matches its server_name, or replace the other block",
        "发送与其 server_name 匹配的 Host，或替换掉另一个 server 块"),
      evidence: world.execEvidence("grep -rn server_name /etc/nginx", at: place))
  }

  private func serverName(at place: Place) -> Text {
    let title: String = title(of: place)
    return request.decision == nil
      ? Text("The server in " + title, title + " 中的服务器")
      : Text("nginx in " + title, title + " 中的 nginx ")
  }
}
