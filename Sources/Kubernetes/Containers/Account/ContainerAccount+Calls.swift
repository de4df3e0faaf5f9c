import Files
import Messages
import Servers

// Explains the system call that made a program fail, by checking it against the container's current
// state.
extension ContainerAccount {
  /// Explains why a call fails. Returns nil if it would succeed now or the cause is unknown.
  /// - Parameter field: The spec field that made the call: the command, a probe or a hook.
  package func reason(for call: FailedCall, field: String = "command") -> Reason? {
    switch call {
    case .open(let path, .missing, _): return unexpanded(in: path) ?? missingFile(path)
    case .write(let path, .missing, _):
      return missingDirectory(for: path)
    case .open(let path, let problem, let user): return refusal(problem, of: path, .read, user)
    case .write(let path, let problem, let user): return refusal(problem, of: path, .write, user)
    case .exec(let name, _):
      if let (path, problem) = lookup.problem(name) { return reason(for: problem, of: path) }
      return lookup.file(name) == nil
        ? unexpanded(in: name) ?? absence(of: name, field: field) : nil
    case .mount(let path, .readOnly):
      return Reason(
        subject, .overridden(.mount(path), by: .mount("/run/secrets")),
        titled(
          Text(
            "has a read-only volume at /run/secrets, so \(path) cannot be mounted inside it",
            "在 /run/secrets 挂载了只读卷，因此无法在其中挂载 \(path)")),
        fix: Text(
          "Mount that volume elsewhere, or set automountServiceAccountToken: false",
          "把该卷挂载到别处，或设置 automountServiceAccountToken: false"),
        evidence: mountEvidence("/run/secrets"))
    case .mount(let path, _): return misplacedMount(path)
    case .bind(let port): return conflict(on: port)
    case .request: return requestFailure
    case .module(let name, let isPython): return missingModule(name, isPython: isPython)
    case .variable(let name): return unsetVariable(name)
    case .number(let text): return notNumber(text)
    case .source(let file, let line, let error, let content):
      guard content == nil || node(at: file)?.content == content else { return nil }
      let name: Text = content == nil ? Text("its program", "程序") : Text(file, " \(file) ")
      let message: String = masked(error).clipped(to: 120)
      return misplacedConfiguration(file) ?? variableProblem(reportedBy: error)
        ?? Reason(
          subject, .invalid(content == nil ? .command : .file(file), value: message),
          titled(
            Text(
              "stops at an error in \(line.map { "line \($0) of " } ?? "")\(name.english): \(message)",
              "因\(name.chinese)\(line.map { "第 \($0) 行" } ?? "中")的错误而停止：\(message)")),
          fix: Text("Correct \(name.english)", "改正\(name.chinese)中的错误"),
          evidence: content == nil
            ? []
            : surroundings.volumes.holding(file)?.contents.map { [Evidence($0)] }
              ?? execEvidence(["cat", "-n", file], reading: file, shows: ""))
    case .setting(let input, let text, let fix):
      let setting: Setting =
        switch input {
        case .flag(let name): .flag(name)
        case .variable(let name): .variable(name)
        case .file(let path): .file(path)
        case .arguments: .command
        case .image: .image(surroundings.image)
        }
      return Reason(subject, .invalid(setting), titled(text), fix: fix)
    case .timeout: return nil
    }
  }

  /// Explains the failed call that ended the last run, with the log line that shows it.
  var recordedFailure: Reason? {
    guard let call = notes.failure, var cause = reason(for: call) else { return nil }
    cause.evidence = (logEvidence(of: name(in: call)) + logEvidence).prefix(1) + cause.evidence
    return cause
  }

  /// Explains a failure that a script ignored: a failed command or write, or a failed read in a
  /// loop or in a script that has exited.
  var untestedFailure: Reason? {
    guard let call = notes.untestedFailure, servers.isEmpty else { return nil }
    let isLooping: Bool = age != nil && words.contains { $0.mentions("while |until ") }
    switch call {
    case .exec, .write: break
    case .open where isLooping || age == nil: break
    default: return nil
    }
    guard var cause = reason(for: call) else { return nil }
    cause.evidence = logEvidence(of: name(in: call)) + cause.evidence
    // A script that exits successfully may not have needed the file.
    if case .open = call, !isLooping { return cause.with(.remark) }
    return cause
  }

  /// Returns the text that a program's error message about the call is likely to contain.
  private func name(in call: FailedCall) -> String {
    switch call {
    case .open(let path, _, _), .write(let path, _, _):
      logEvidence(of: path).isEmpty ? FilePath.split(path).name : path
    case .exec(let name, _), .module(let name, _), .variable(let name), .number(let name),
      .setting(.flag(let name), _, _):
      name
    case .source(_, _, let error, _): error
    case .bind(let port): ":\(port)"
    case .request: request?.host ?? ""
    case .mount, .setting, .timeout: ""
    }
  }

  /// Reports that the cause of the last failure has been fixed, and that the container only needs
  /// to restart. Nil if nothing relevant has changed.
  var repair: Reason? {
    guard
      let change = notes.failure.flatMap(change(to:))
        ?? changedSource.map({ Text("\($0) has changed since its last run", "\($0) 在上次运行之后已被修改") })
    else { return nil }
    guard let seconds = restartDelay else {
      return Reason(
        subject, .stale(.command),
        titled(
          Text(
            "has ended, and nothing restarts it, but \(change.english)",
            "已经结束且不会自动重启，但 \(change.chinese)")), severity: .waiting,
        fix: isPod ? Text("Create the pod again", "重新创建 Pod") : Text("Start it again", "重新启动它")
      )
    }
    let sentence = Text(
      "\(change.english). \(title.english) waits for its back-off, and restarts \(seconds > 0 ? "in \(seconds) s" : "soon")",
      "\(change.chinese)。\(title.chinese) 正在退避等待，\(seconds > 0 ? "\(seconds) 秒后" : "即将")重启")
    return Reason(subject, .applies(.field("restartPolicy")), sentence, severity: .waiting)
  }

  /// Describes the change that would let a failed call succeed now, if there is one.
  private func change(to call: FailedCall) -> Text? {
    switch call {
    case .request:
      // If nothing restarts the container, the fault is that it started too early.
      guard let request, request.isRepaired, restartDelay != nil else { return nil }
      return request.isLookup
        ? Text("\(request.host) resolves now", "\(request.host) 现在可以解析了")
        : Text("\(request.host) accepts connections now", "\(request.host) 现在可以连接了")
    case .source(let path, _, _, let content)
    where content != nil && node(at: path)?.content != content:
      return Text("\(path) has changed", "\(path) 已被修改")
    case .open(let path, .missing, _) where outlastsRestart(path) && node(at: path) != nil:
      return Text("\(path) exists now", "\(path) 现在已存在")
    case .write(let path, .missing, _)
    where outlastsRestart(path) && missingDirectory(for: path) == nil:
      return Text("\(path) has its directory now", "\(path) 所在的目录现在已存在")
    case .open(let path, .denied, _), .write(let path, .denied, _), .exec(let path, _):
      guard outlastsRestart(path), reason(for: call) == nil else { return nil }
      return Text("\(path) is accessible now", "\(path) 现在可以访问了")
    default: return nil
    }
  }

  /// True if the path is on a volume, so that a change to it survives a restart.
  private func outlastsRestart(_ path: String) -> Bool {
    surroundings.volumes.holding(FilePath.absolute(path, in: lookup.search.workingDirectory)) != nil
  }

  private var requestFailure: Reason? {
    guard let request else { return nil }
    let host: String = masked(request.host)
    let holder: String? = variables.first {
      $0.value.split { "/:@,".contains($0) }.contains(request.host[...])
    }?.key
    let early: Reason = Reason(
      subject, .unavailable(.address(host)),
      titled(
        Text("ran before \(host) was ready, and nothing restarts it", "在 \(host) 就绪之前就运行了，而且不会自动重启")
      ),
      fix: Text("Start it again, and make it retry or wait for \(host)", "重新启动它，并让它重试或等待 \(host)"))
    if request.isRepaired, age == nil, restartDelay == nil, isPod { return early }
    return Reason(
      subject, .symptom,
      titled(
        Text(
          "fails on its request to \(host)\(holder.map { ", the host in " + $0 } ?? "")",
          "对 \(host)\(holder.map { "（来自 \($0)）" } ?? " ")的请求失败"))
    )
    .because(unexpanded(in: request.host)).blocked(by: .request(from: place))
  }

  /// Explains the failed request of a container that keeps running, with its log line.
  package var loggedFailure: Reason? {
    guard let request, !request.isRepaired else { return nil }
    return requestFailure?.showing(Array((logEvidence(of: request.host) + logEvidence).prefix(1)))
  }

  /// Detects a site configuration used as nginx's main file, or the reverse.
  private func misplacedConfiguration(_ file: String) -> Reason? {
    let main: String = "/etc/nginx/nginx.conf"
    guard file == main || FilePath.isWithin(file, "/etc/nginx/conf.d"),
      let text = node(at: file)?.text
    else { return nil }
    let code: String = Lines.split(text).map { $0.prefix { $0 != "#" } }.joined().filter {
      !$0.isWhitespace
    }
    let isMainConfiguration: Bool = ["http{", "events{", "stream{"].contains { code.contains($0) }
    guard isMainConfiguration != (file == main), code.contains("server{") else { return nil }
    let correctPath: String = isMainConfiguration ? main : "/etc/nginx/conf.d/default.conf"
    let problem: Text =
      isMainConfiguration
      ? Text(
        "has a whole nginx configuration in \(file), but that file is included inside the http block",
        "的 \(file) 是一份完整的 nginx 配置，但该文件会被包含在 http 块之内")
      : Text(
        "has only a server block in \(file), but the main file needs events and http around it",
        "的 \(file) 中只有 server 块，但主配置文件还需要 events 和外层的 http 块")
    return Reason(
      subject, .mismatch(.file(file), wanted: file, found: correctPath), titled(problem),
      fix: Text("Copy or mount it to \(correctPath) instead", "改为把它复制或挂载到 \(correctPath)"),
      evidence: listing(of: file))
  }

  /// Explains a bind to a port that is already in use.
  private func conflict(on port: UInt16) -> Reason {
    guard let name = peers.first(where: { $0.port == port })?.name else {
      return Reason(
        subject, .taken(.port(Int(port))),
        titled(
          Text(
            "starts a server on port \(port), on which another of its processes already listens",
            "要在端口 \(port) 上启动服务，但它的另一个进程已在监听该端口")),
        fix: Text(
          "Start the server only once, or give one of them another port", "只启动一次服务，或让其中一个改用别的端口"))
    }
    return Reason(
      subject, .taken(.port(Int(port)), by: .object(kind: "container", name: name)),
      titled(
        Text(
          "shares its network with container \(name), which already listens on port \(port)",
          "与容器 \(name) 共用网络，而后者已在监听端口 \(port)")),
      fix: Text(
        "Configure one of the programs for another port; containerPort alone does not change it",
        "让其中一个程序改用别的端口；只改 containerPort 没有作用"))
  }

  private func missingModule(_ name: String, isPython: Bool) -> Reason {
    let path: String = FilePath.absolute(
      isPython ? name + ".py" : "node_modules", in: lookup.search.workingDirectory)
    if var hidden = hiddenFile(path) {
      if !isPython, !isPod {
        hidden.fix = Text("Add an anonymous volume: -v \(path)", "添加匿名卷：-v \(path)")
      }
      return hidden
    }
    if isPython, let moved = misplacedFile(path) { return moved }
    let list: String = isPython ? "requirements.txt" : "package.json"
    let install: String = isPython ? "pip install" : "npm install"
    if !isPython, let volume = surroundings.volumes.holding(path),
      hiddenFile(path + "/" + name) != nil
    {
      return Reason(
        subject, .overridden(.file(path), by: .mount(volume.point)),
        titled(
          Text(
            "imports \(name), which its image has, but the volume at \(volume.point) holds another node_modules",
            "导入的 \(name) 在镜像中存在，但 \(volume.point) 上的卷里是另一份 node_modules")),
        fix: Text(
          "Renew that volume (docker compose up -V), or run npm install in it",
          "重新创建该卷（docker compose up -V），或在其中运行 npm install"), evidence: mountEvidence(volume.point))
    }
    return Reason(
      subject, .missing(.program(name)),
      titled(Text("imports \(name), which is not installed in its image", "导入了 \(name)，但镜像中没有安装它")),
      fix: Text(
        "Add its package to \(list), make sure that the Dockerfile runs \(install), and rebuild; for a module of your own, COPY it",
        "把它的包加入 \(list)，确认 Dockerfile 运行了 \(install)，然后重新构建；自己的模块则要用 COPY 复制"))
  }

  /// Infers a cause from the last log line, for a program that exited without a failed call.
  var reportedFailure: Reason? {
    guard let last = lines.last else { return nil }
    let words: [String] = last.split { " \"'(),:`".contains($0) }.map(String.init)
    let prose: String = words.filter { !$0.contains("/") }.joined(separator: " ")
    let path: String? =
      prose.mentions("not found|missing|does not exist") ? words.last { $0.hasPrefix("/") } : nil
    return (variableProblem(reportedBy: last) ?? path.flatMap(missingFile)).map {
      lastLogLine?.because($0) ?? $0
    }
  }

  /// The last log line, reported as a symptom and never as a cause.
  var lastLogLine: Reason? {
    guard let text = lines.last?.clipped(to: 150) else { return nil }
    return Reason(
      subject, .symptom, titled(Text("logs: \(text)", "的日志显示：\(text)")), evidence: logEvidence)
  }
}

extension String {
  /// True if the string contains any of the lowercase, `|`-separated phrases, ignoring case.
  func mentions(_ phrases: String) -> Bool {
    phrases.split(separator: "|").contains(where: lowercased().contains)
  }

  /// Collapses whitespace and truncates the string to `count` characters with an ellipsis.
  package func clipped(to count: Int) -> String {
    let line: String = split(whereSeparator: \.isWhitespace).joined(separator: " ")
    return line.count > count ? line.prefix(count - 1) + "…" : line
  }
}
