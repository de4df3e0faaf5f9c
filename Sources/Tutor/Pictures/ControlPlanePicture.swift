import Cluster
import Messages
import Narration
import Resources
import Snapshots
import Typography

/// The diagram that `map cluster` prints: the cluster's components, their machines, their
/// connections to the API server, and which of them are down.
package struct ControlPlanePicture {
  @Shared private var world: World
  private let language: Language
  private let columns: Int
  private let status: ClusterStatus
  /// The maximum number of nodes that are drawn. Further ones are counted.
  private static let shownNodes = 12

  package init(_ world: World, _ language: Language, columns: Int) {
    self.world = world
    status = ClusterStatus(world)
    self.language = language
    self.columns = max(40, min(columns, 100))
  }

  private func say(_ english: String, _ chinese: String) -> String {
    Text(english, chinese)[language]
  }

  // MARK: Components

  private func mark(_ condition: ComponentStatus.Condition) -> String {
    let symbol =
      switch condition {
      case .running: ""
      case .down, .hung, .cannotVote: "  ✗ "
      case .slow: "  ! "
      case .waitsForLease, .standsBy, .waitsForJoin: "  … "
      case .leads: "  ✓ "
      }
    return symbol + condition.text[language]
  }

  private func line(_ name: String, _ condition: ComponentStatus.Condition) -> TintedText {
    TintedText(name + mark(condition), .health(condition.health))
  }

  private func line(_ part: ComponentStatus) -> TintedText { line(part.name, part.condition) }

  private var apiServer: TintedText { line("kube-apiserver", status.condition(of: .apiServer)) }
  private var scheduler: TintedText { line("kube-scheduler", status.election(of: .scheduler)) }
  private var controllerManager: TintedText {
    line("kube-controller-manager", status.election(of: .controllerManager))
  }

  /// The cloud controller manager's line; none without a cloud.
  private func cloudLines(_ prefix: String) -> [TintedText] {
    guard world.hasCloud else { return [] }
    return [
      "\(prefix)\(line("cloud-controller-manager", status.election(of: .cloudControllerManager)))"
    ]
  }

  /// Returns a machine's name, marked if it is cut off from the API server.
  private func title(_ node: String) -> TintedText {
    guard world.faults.cutOff.contains(node) else { return "\(node)" }
    return TintedText(node + "  ✗ " + ClusterStatus.cutOff[language], .health(.down))
  }

  private var memberLines: [TintedText] { status.etcdMembers.map(line) }

  /// For several control plane nodes: each machine with its components and their leader status.
  private var machineLines: [TintedText] {
    world.controlPlaneNodes.flatMap { (node: String) -> [TintedText] in
      [title(node)] + status.controlPlane(on: node).map { "  \(line($0))" }
    }
  }

  private func programs(on node: String) -> [TintedText] {
    let programs: [TintedText] = status.agents(on: node).map(line)
    let pods = world.podCount(on: node)
    return programs + [TintedText(say(pods == 1 ? "1 pod" : "\(pods) pods", "\(pods) 个 Pod"), nil)]
  }

  private var shownNodes: ArraySlice<String> { world.kubelets.names.prefix(Self.shownNodes) }

  // MARK: Diagram

  package var text: TintedText {
    let store = memberLines
    var plane: [TintedText] = ["\(apiServer) ──▶ \(store[0])"]
    let indent = String(repeating: " ", count: apiServer.displayWidth)
    for member in store.dropFirst() { plane.append("\(indent)     \(member)") }
    plane += ["  ▲", "  ├── \(scheduler)"]
    plane += cloudLines("  ├── ")
    plane.append("  └── \(controllerManager)")
    let isShared = world.controlPlaneNodes.count > 1
    if isShared { plane = machineLines + cloudLines("") }
    let width = max(40, plane.map(\.displayWidth).max() ?? 0)
    let location: String =
      if world.isManaged {
        say(", run by the provider", "（由云厂商管理）")
      } else if isShared {
        say(", behind a load balancer", "（位于负载均衡器之后）")
      } else {
        world.controlPlaneNode.map { " (\($0))" } ?? ""
      }
    var lines = box(say("control plane", "控制平面") + location, plane, width)
    let client = " ◀── kubectl"
    if width + 4 + client.displayWidth <= columns {
      lines[1].append(client, nil)
    } else {
      lines.insert(contentsOf: ["kubectl", "   ▼"], at: 0)
    }
    lines.append("   ▲ \(say("each kubelet asks it too", "各节点的 kubelet 也访问 API 服务器"))")
    return (lines + nodes).asLines
  }

  /// A row for each node, its programs in columns.
  private var nodes: [TintedText] {
    let rows = shownNodes.map { [title($0)] + programs(on: $0) }
    let widths = (rows.first ?? []).indices.map { column in
      rows.map { $0[column].displayWidth }.max() ?? 0
    }
    var lines: [TintedText] = rows.map { (row: [TintedText]) -> TintedText in
      let cells: [TintedText] = zip(row, widths).dropLast().map { $0.padded(to: $1) }
      return (cells + Array(row.suffix(1))).concatenated(by: "   ")
    }
    if lines.contains(where: { $0.displayWidth > columns }) {
      lines = rows.flatMap { (row: [TintedText]) -> [TintedText] in
        var folded: [TintedText] = ["\(row[0])   \(row[row.count - 1])", ""]
        for cell in row.dropFirst().dropLast() {
          let used: Int = folded[folded.count - 1].displayWidth
          if used + cell.displayWidth + 3 > columns { folded.append("") }
          folded[folded.count - 1].append("   \(cell)")
        }
        return folded
      }
    }
    let more = world.kubelets.names.count - rows.count
    if more > 0 {
      lines.append(TintedText(say("and \(more) nodes more", "另有 \(more) 个节点"), .faint))
    }
    return lines
  }

  private func box(_ title: String, _ lines: [TintedText], _ width: Int) -> [TintedText] {
    func rule(_ count: Int) -> String { String(repeating: "─", count: max(0, count)) }
    let corner: String = rule(width - title.displayWidth) + "┐"
    let top: TintedText = "\("┌", .faint) \(title) \(corner, .faint)"
    let side = TintedText("│", .faint)
    let body: [TintedText] = lines.map { "\(side) \($0.padded(to: width)) \(side)" }
    return [top] + body + [TintedText("└\(rule(width + 2))┘", .faint)]
  }

  // MARK: Sentences

  /// The diagram as sentences, for a screen reader.
  package var sentences: String {
    let store = memberLines.concatenated(by: ", ").plain
    var lines = [
      say("Control plane:", "控制平面："),
      say("  \(apiServer.plain) asks: ", "  \(apiServer.plain) 访问：")
        + store,
      say("  It is asked by:", "  访问它的有："), "    kubectl",
      "    " + scheduler.plain,
      "    " + controllerManager.plain,
    ]
    lines += cloudLines("    ").map(\.plain)
    lines += ["    " + say("the kubelet of every node", "每个节点的 kubelet"), say("Nodes:", "节点：")]
    if world.controlPlaneNodes.count > 1 {
      lines = [say("Control planes behind a load balancer:", "负载均衡器之后的控制平面：")]
      lines += (machineLines + cloudLines("")).map { "  " + $0.plain } + [say("Nodes:", "节点：")]
    }
    for name in shownNodes {
      lines.append("  \(title(name).plain): " + programs(on: name).concatenated(by: ", ").plain)
    }
    return lines.joined(separator: "\n") + "\n"
  }
}

extension Snapshot {
  /// The output of `map cluster`.
  package var clusterMap: TintedText {
    let picture = ControlPlanePicture(world, language, columns: columns)
    return isAccessible ? TintedText(picture.sentences, nil) : picture.text
  }
}
