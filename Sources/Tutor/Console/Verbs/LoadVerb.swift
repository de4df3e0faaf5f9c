import Cluster
import Machines
import Messages
import Narration
import Snapshots
import Typography
import Wire

/// `load N [FROM] URL`: sends N requests in a copy of the world, and charts which backends respond.
struct LoadVerb: ConsoleVerb {
  let names = ["load"]
  let summary = Text("send requests and show which backends respond", "发出许多请求，看谁来应答")
  let usage = Text(
    "load N [FROM] URL\nSends N requests in a copy of the world and charts the responses by backend. FROM is a pod or a machine. By default, requests to cluster-internal addresses come from a node and all others from the LAN.",
    "load N [来源] URL\n在当前环境的副本中发出 N 个请求，画出由谁应答。来源是 Pod 或机器；不写时，集群内部的地址由节点请求，其余由局域网请求。")

  private static let most = 10_000

  func run(_ arguments: [String], _ console: inout Console) -> Outcome {
    guard let first = arguments.first, let count = Int(first), (1...Self.most).contains(count),
      (2...3).contains(arguments.count), let url = arguments.last
    else {
      return console.usageError(
        self,
        Text(
          "load takes a number up to \(Self.most) and a URL.",
          "load 需要一个不超过 \(Self.most) 的数和一个 URL。"))
    }
    var world = console.world
    world.materializeNetwork()
    let named = arguments.count == 3 ? arguments[1] : nil
    let source = world.sender(named: named ?? Place.outsideName).name
    guard let target = TraceTarget(url, world, from: source), world.network != nil else {
      return .refused(
        Text(
          "\(url) is not a known pod, address, Service or URL.",
          "\(url) 不是这里的 Pod、地址、Service 或 URL。")[
            console.language], exit: 1)
    }
    let isInside = world.isClusterIP("\(target.address)")
    let asked = named ?? (isInside ? world.kubelets.names.first ?? "" : Place.outsideName)
    let (_, sender, problem) = world.sender(named: asked)
    guard let space = sender else { return .refused(problem[console.language], exit: 1) }
    let load = world.load(count, from: space, target.page)
    let start: Int = console.world.journal.count
    console.debugger.load.record(world, since: start)
    let picture = LoadPicture(load, count: count, language: console.language)
    let title = Text(
      "\(count) requests from \(asked) to \(url)\n", "从 \(asked) 向 \(url) 发出 \(count) 个请求\n")
    return Outcome(
      out: title[console.language] + picture.text(isAccessible: console.settings.isAccessible),
      exit: load.failures.isEmpty ? 0 : 1)
  }
}

/// A bar chart of the number of responses from each backend, and of each kind of failure.
struct LoadPicture {
  private let load: Load
  private let count: Int
  private let language: Language

  init(_ load: Load, count: Int, language: Language) {
    self.load = load
    self.count = count
    self.language = language
  }

  func text(isAccessible: Bool) -> String {
    let rows =
      load.answered.map { ($0.name.shortened, $0.count) }
      + load.failures.map { (reason($0.name), $0.count) }
    let width = rows.map { $0.0.displayWidth }.max() ?? 0
    var text = ""
    for (name, number) in rows {
      let share = (number * 100 + count / 2) / count
      let bar = String(repeating: "#", count: (number * 30 + count / 2) / count)
      text += "  " + name.padded(to: width) + "  "
      text += isAccessible ? "" : bar.padded(to: 30) + "  "
      text += "\(number)".padded(to: 5, alignment: .right) + "  \(share)%\n"
    }
    for status in load.statuses {
      text +=
        Text(
          "  \(status.count) responses with HTTP status \(status.name)\n",
          "  \(status.count) 个应答的 HTTP 状态为 \(status.name)\n")[language]
    }
    return text
  }

  /// The label for one of curl's exit codes.
  private func reason(_ status: String) -> String {
    switch status {
    case "7": Text("(no connection)", "（连接不上）")[language]
    case "28": Text("(no response)", "（没有应答）")[language]
    default: Text("(failed, curl \(status))", "（失败，curl \(status)）")[language]
    }
  }
}

extension String {
  /// A pod's name without its namespace.
  fileprivate var shortened: String { split(separator: "/").last.map(String.init) ?? self }
}
