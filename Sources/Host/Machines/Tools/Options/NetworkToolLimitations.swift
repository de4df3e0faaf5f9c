import Messages

/// What the network commands do not simulate.
package enum NetworkToolLimitations {
  package static let tables: [LimitationTable] = [
    LimitationTable("Options of network commands", optionRows), keywords, internet, swarm, kernel,
  ]

  package static let swarm: LimitationTable = LimitationTable(
    "Swarm service discovery",
    prefix: Text("the virtual IP of the Swarm service ", "Swarm 服务的虚拟 IP："),
    [
      .init(
        ["SERVICE"],
        real: Text(
          "A service's name resolves to one virtual IP, which balances connections across its tasks. Only tasks.SERVICE lists the tasks.",
          "真实环境中，服务名只解析为一个虚拟 IP，由它把连接分发给各个任务；只有 tasks.SERVICE 才会列出所有任务。"),
        instead: Text(
          "Here both names list the tasks, as with --endpoint-mode dnsrr.",
          "这里两个名称都会列出所有任务，相当于 --endpoint-mode dnsrr。"))
    ])

  /// The last label of the host that a note about the internet names; nil for any other note.
  package static func domain(in note: Limitation) -> String? {
    guard note.real == internet["HOST", shownAs: ""]?.real else { return nil }
    return note.subject[.english].split(separator: ".").last.map(String.init)
  }

  private static let real: Text = Text("The real command supports it.", "真实的命令支持它。")
  private static let instead: Text = Text(
    "Leave it out, or try it on a real Linux machine.", "请去掉它，或在真实的 Linux 机器上尝试。")

  private static var optionRows: [LimitationTable.Row] {
    ToolOptions.tools.map { tool in
      let names = ToolOptions.of(tool)?.unsimulated ?? []
      return LimitationTable.Row(names.map { "\(tool) \($0)" }, real: real, instead: instead)
    }
  }

  private static let keywords: LimitationTable = LimitationTable(
    "Subcommands and keywords of network commands",
    ToolKeywords.all.map { command, words in
      let names = words.split(whereSeparator: \.isWhitespace).map { "\(command) \($0)" }
      return LimitationTable.Row(names, real: real, instead: instead)
    })

  static let internet: LimitationTable = LimitationTable(
    "The internet", prefix: Text("the internet host ", "互联网主机 "),
    [
      .init(
        ["HOST"],
        real: Text(
          "It may well exist, but the model has no internet access.", "它很可能真实存在，但模型无法访问互联网。"),
        instead: Text(
          "To test outside connectivity, use example.com, google.com, baidu.com or 8.8.8.8.",
          "要测试外网连通性，请使用 example.com、google.com、baidu.com 或 8.8.8.8。"))
    ])

  static let kernel: LimitationTable = LimitationTable(
    "Kernel parameters", prefix: Text("the kernel parameter ", "内核参数 "),
    [
      .init(
        ["NAME"],
        real: Text(
          "A real kernel acts on its value; here the value changes nothing.",
          "真实的内核会按它的值工作，这里它不起作用。"),
        instead: Text(
          "net.ipv4.ip_forward, net.bridge.bridge-nf-call-iptables and rp_filter do take effect.",
          "net.ipv4.ip_forward、net.bridge.bridge-nf-call-iptables 和 rp_filter 会实际生效。"))
    ])

  static let partialListing: Limitation = Limitation(
    Text("the full list of sysctl -a", "sysctl -a 的完整列表"),
    real: Text("A real kernel has about a thousand parameters.", "真实的内核有上千个参数。"),
    instead: Text("The model has only those listed here.", "模型只有这里列出的参数。"))

  /// For a feature without which the command cannot run.
  static func missing(_ subject: String) -> Limitation {
    let isCapture = ["tcpdump -w", "tcpdump -r"].contains(subject)
    let capture = Text(
      "To save packets for Wireshark, run capture FILE.pcapng COMMAND.",
      "要保存数据包供 Wireshark 查看，请运行 capture FILE.pcapng COMMAND。")
    return Limitation(subject, real: real, instead: isCapture ? capture : instead)
  }

  /// For an option that the command runs without.
  static func skipped(_ subject: String) -> Limitation {
    Limitation(
      subject, real: real,
      instead: Text("Here the command runs without it.", "这里会忽略它，继续执行命令。"))
  }
}
