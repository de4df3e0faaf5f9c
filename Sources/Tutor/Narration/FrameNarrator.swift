import Cluster
import Machines
import Messages
import Wire

/// Describes the events of the packet-level network simulation in one sentence each.
enum FrameNarrator {
  static func actors(of signal: FabricSignal) -> [String] {
    if case .frame = signal { ["network", "frame"] } else { ["network"] }
  }

  private static func location(_ interface: InterfaceID, _ world: World) -> String {
    guard let space = world.network?.fabric.space(interface.namespace) else { return "" }
    return space.name + "/" + space.deviceName(interface.device)
  }

  static func sentence(_ signal: FabricSignal, _ world: World) -> Text {
    switch signal {
    case .frame(let interface, let packet):
      var printer = Tcpdump(showsLink: false)
      let line =
        printer.line(packet.bytes, link: packet.networkOffset == 0 ? .raw : .ethernet)
        .split(separator: "\n").first.map(String.init) ?? ""
      let location = location(interface, world)
      return Text("a frame arrives at \(location): \(line)", "一帧到达 \(location)：\(line)")
    case .neighbour(let interface, let address, _):
      let location = location(interface, world)
      return Text(
        "the neighbor entry for \(address) at \(location) is due for a check",
        "\(location) 上 \(address) 的邻居项到时")
    case .portForwards(let interface):
      let location = location(interface, world)
      return Text("\(location) starts forwarding", "\(location) 开始转发")
    case .reassembly: return Text("fragment reassembly times out", "等待分片的时间到了")
    case .tcp: return Text("a TCP timer fires", "TCP 定时器到时")
    case .run(let id), .timeout(.process(let id), _):
      let words = world.network?.fabric.processes[id.number]?.arguments.joined(separator: " ")
      return Text(
        "resumes: \(words ?? "process \(id.number)")", "继续运行：\(words ?? "进程 \(id.number)")")
    case .timeout(.outside, _): return Text("a timer fires", "等待结束")
    case .tunRead(let interface):
      let location = location(interface, world)
      return Text("flanneld reads a packet from \(location)", "flanneld 从 \(location) 读取一个数据包")
    case .relayRead: return Text("flanneld reads from its UDP socket", "flanneld 读取收到的数据")
    case .serve: return Text("a server responds", "服务器应答")
    case .restart(_, let unit): return Text("\(unit) is restarted", "\(unit) 重新启动")
    case .checkRoutes: return Text("flanneld checks its routes", "flanneld 检查路由")
    }
  }
}
