import Files
import Resources
import Tree

/// Explains the classic mistakes in a container's configuration, for `why`.
package enum ContainerDiagnosis {
  package static func loopbackListeners(_ servers: [RunningServer]) -> [Text] {
    servers.flatMap(\.loopbackPorts).map { port in
      Text(
        "Its server listens on 127.0.0.1:\(port), which is reachable only from its own network namespace. Published ports, Services, probes and other containers connect to its IP address, where nothing listens. Bind the server to 0.0.0.0.",
        "它的服务监听在 127.0.0.1:\(port)，只能从它自己的网络命名空间内访问。发布的端口、Service、探针和其他容器连接的是它的 IP 地址，而该地址上没有程序监听。请把服务绑定到 0.0.0.0。"
      )
    }
  }

  package static func image(_ reference: String, _ registry: ImageRegistry, note: Limitation?)
    -> Text?
  {
    if registry.find(reference)?.isPlaceholder == true {
      return Text(
        "The image \(reference) runs as a placeholder, so its real program is not running.",
        "镜像 \(reference) 以占位容器运行，其中真正的程序并没有运行。")
    }
    return note?.explanation
  }

  /// The first problem with a script that a command line names.
  package static func scripts(in words: [String], _ lookup: ProgramLookup) -> [Text] {
    let tokens: [String] = words.flatMap { $0.split(whereSeparator: \.isWhitespace) }.prefix(32)
      .map(String.init)
    for (index, token) in tokens.enumerated() {
      guard let (path, text, _) = lookup.script(token) else { continue }
      let isCommand: Bool = index == 0 || ["-c", "&&", "exec", "--"].contains(tokens[index - 1])
      var problem: ExecProblem? = isCommand ? lookup.problem(token)?.problem : nil
      // A shell runs a script without `#!` itself.
      if problem == .noShebang, index > 0 { problem = nil }
      if problem == nil, path.hasSuffix(".sh"), text.utf8.contains(13) { problem = .carriageReturn }
      if problem == nil, isCommand, let shebang = Shebang(text),
        shebang.interpreter.hasSuffix("/env"), let program = shebang.argument
      {
        if shebang.hasCarriageReturn {
          problem = .carriageReturn
        } else if !program.contains(" "), !lookup.has(program) {
          problem = .missingInterpreter(program)
        }
      }
      if let problem { return [problem.explanation(path)] }
    }
    return []
  }
}

extension Limitation {
  /// The limitation as `why` states it.
  package var explanation: Text {
    mistake
      ?? Text(
        "The simulation has a limit here. Not simulated: \(subject.english). \(real.english) \(instead.english)",
        "这里受到了模拟的限制，未模拟：\(subject.chinese)。\(real.chinese)\(instead.chinese)")
  }
}

extension ExecProblem {
  fileprivate func explanation(_ path: String) -> Text {
    switch self {
    case .notExecutable:
      Text(
        "\(path) lacks the execute bit. Run chmod +x on it in the Dockerfile, or set defaultMode: 0755 on the volume that holds it.",
        "\(path) 没有执行权限。请在 Dockerfile 中对它执行 chmod +x，或在它所在的卷上设置 defaultMode: 0755。")
    case .noShebang:
      Text(
        "\(path) does not start with #!, so the kernel does not know which interpreter runs it. Make #!/bin/sh its first line.",
        "\(path) 不是以 #! 开头，内核不知道该用哪个解释器运行它。请把 #!/bin/sh 写在第一行。")
    case .carriageReturn:
      Text(
        "\(path) has Windows line endings (CRLF). The CR becomes part of the last word of each line, including the interpreter's name after #!, so that name is not found. Save the script with LF line endings.",
        "\(path) 使用了 Windows 换行符（CRLF）。CR 会成为每行最后一个词的一部分，#! 后面的解释器名称也不例外，因此找不到它。请用 LF 换行符保存脚本。")
    case .missingInterpreter(let name) where name.hasSuffix("bash"):
      Text(
        "\(path) exists, but its first line names \(name), and this image has no bash. Use #!/bin/sh, or on Alpine install bash with apk add bash.",
        "\(path) 是存在的，但它的第一行指定了 \(name)，而这个镜像里没有 bash。请改用 #!/bin/sh，或在 Alpine 上用 apk add bash 安装 bash。"
      )
    case .missingInterpreter(let name):
      Text(
        "\(path) exists, but its first line names the interpreter \(name), which this image does not have.",
        "\(path) 是存在的，但它的第一行指定了解释器 \(name)，而这个镜像里没有它。")
    }
  }
}
