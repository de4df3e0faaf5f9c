import Cluster
import Messages
import Simulation
import Snapshots
import Timeline

/// `placeholder IMAGE...`: runs images outside the catalog as labeled placeholders.
struct PlaceholderVerb: ConsoleVerb {
  let names: [String] = ["placeholder"]
  let summary = Text("run an image that is not simulated as a placeholder", "用占位容器代替未模拟的镜像")
  let usage = Text(
    "placeholder IMAGE... | --all [--port N]... [--as IMAGE]\nMakes an image that is not simulated pullable as a labeled placeholder. --all selects every image that a note has named. With --as, the image runs as that known image instead, with its programs, files and settings. A placeholder stays up and answers HTTP and TCP on any port that no other container of its pod uses. On the host network, it answers only on the ports that it declares or probes, or else on 80 and 8080. --port binds a port in containers that start afterward. In an init container or a Job, a placeholder exits with status 0.",
    "placeholder IMAGE... | --all [--port N]... [--as IMAGE]\n让未模拟的镜像可以拉取，并以带标记的占位容器运行。--all 选择提示中提到过的所有镜像。使用 --as 时，改为按指定的已知镜像运行，程序、文件和设置都与之相同。占位容器会保持运行，在任意端口上响应 HTTP 和 TCP，同一 Pod 中其他容器使用的端口除外。使用宿主机网络时，只在声明或探测的端口上响应；没有这些端口时使用 80 和 8080。--port 让之后启动的容器绑定指定端口。在 Init 容器或 Job 中，占位容器以状态码 0 退出。"
  )

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    var images: [String] = []
    var ports: [UInt16] = []
    var known: String?
    var words: ArraySlice<String> = arguments[...]
    while let word = words.popFirst() {
      if word == "--all" {
        images += console.world.limitations.entries.compactMap(ImageLimitations.image(in:))
          .filter { console.world.registry.find($0) == nil }
      } else if word == "--port" || word.hasPrefix("--port=") {
        let value: String = word == "--port" ? words.popFirst() ?? "" : String(word.dropFirst(7))
        guard let port = UInt16(value), port > 0 else {
          return console.usageError(
            self, Text("--port takes a number from 1 to 65535.", "--port 需要 1 到 65535 之间的数字。"))
        }
        ports.append(port)
      } else if word == "--as" || word.hasPrefix("--as=") {
        known = word == "--as" ? words.popFirst() ?? "" : String(word.dropFirst(5))
      } else if word.hasPrefix("-") {
        return console.usageError(self, Text("Unknown option \(word).", "未知选项 \(word)。"))
      } else if let problem = console.world.placeholderProblem(word) {
        return .refused(problem[console.language], exit: 1)
      } else {
        images.append(word)
      }
    }
    if known == "" || known != nil && !ports.isEmpty {
      return console.usageError(
        self,
        Text(
          "--as takes an image, and cannot be used with --port.", "--as 需要指定镜像，且不能与 --port 同时使用。"))
    }
    if let known, console.world.registry.find(known) == nil {
      let problem = Text(
        "\(known) cannot be pulled here. Name an image and a tag that can.",
        "这里无法拉取 \(known)。请指定一个可以拉取的镜像和标签。")
      return .refused(problem[console.language], exit: 1)
    }
    if images.isEmpty, arguments.contains("--all") {
      return Outcome(out: Text("No image needs a placeholder.\n", "没有需要占位的镜像。\n")[console.language])
    }
    guard !images.isEmpty else {
      return console.usageError(self, Text("placeholder takes an image.", "placeholder 需要指定镜像。"))
    }
    console.debugger.undoLimit = min(console.debugger.undoLimit, console.timeline.position)
    console.timeline.inject(
      .placeholders(images, known.map(ImageStandIn.image) ?? .placeholder(ports: ports)))
    if !console.settings.isManual {
      console.running.activity = .settling(latest: console.world.now + Console.settlingTime)
    }
    let form: Text = known.map { Text($0, " \($0) ") } ?? Text("a placeholder", "占位容器")
    let lines: [String] = images.map { image in
      Text(
        "\(image) now runs as \(form.english). Pods retry the pull; repeat a docker command that failed.\n",
        "\(image) 现在以\(form.chinese)运行。Pod 会重新拉取；之前失败的 docker 命令请重新执行。\n")[console.language]
    }
    return Outcome(out: lines.joined())
  }
}
