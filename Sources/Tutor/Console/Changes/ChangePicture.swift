import Cluster
import Resources
import Tree
import Typography

/// A few rows that show what a change affects, in the world as it is at that change.
struct ChangePicture {
  struct Row {
    /// The branch of a tree, before the first cell.
    var branch: String = ""
    var cells: [String]
    var isMarked: Bool = false
  }

  @Shared var world: World
  let language: Language

  /// With its sentence and a lesson's text, a picture must fit 24 rows.
  private static let mostRows: Int = 7

  func text(of subject: VisibleChange.Subject, columns: Int, isAccessible: Bool) -> String {
    let rows: [Row] = trimmed(rows(of: subject))
    if isAccessible {
      return rows.map { row in
        (row.isMarked ? say("Changed: ", "有变化：") : "")
          + row.cells.filter { !$0.isEmpty }.joined(separator: ", ") + "\n"
      }.joined()
    }
    var lines: [String] = Self.lines(rows) { $0 }
    if lines.contains(where: { $0.displayWidth > columns - 4 }) {
      lines = Self.lines(rows, cell: Self.short)
    }
    return zip(rows, lines).map {
      ($0.isMarked ? "  » " : "    ") + $1.truncated(to: columns - 4) + "\n"
    }
    .joined()
  }

  private static func lines(_ rows: [Row], cell: (String) -> String) -> [String] {
    let table: [[String]] = rows.map {
      [$0.branch + cell($0.cells[0])] + $0.cells.dropFirst().map(cell)
    }
    // A row's last cell is not padded, so it does not widen its column.
    let columns: Int = table.map(\.count).max() ?? 0
    let widths: [Int] = (0..<columns).map { (column: Int) -> Int in
      let padded: [[String]] = table.filter { $0.count > column + 1 }
      return padded.map { $0[column].displayWidth }.max() ?? 0
    }
    return table.map {
      zip($0, widths).map { $0.padded(to: $1) }.joined(separator: "  ").withoutTrailingSpaces
    }
  }

  /// Generated names differ at their end, so a long one loses its middle.
  private static func short(_ cell: String) -> String {
    cell.split(separator: " ", omittingEmptySubsequences: false).map { word in
      word.count > 24 && !word.contains("/") ? word.prefix(13) + "…" + word.suffix(6) : String(word)
    }.joined(separator: " ")
  }

  func say(_ english: String, _ chinese: String) -> String { Text(english, chinese)[language] }

  /// Keeps the marked row, the first one and the rows that have branches, then those near the mark.
  private func trimmed(_ rows: [Row]) -> [Row] {
    guard rows.count > Self.mostRows else { return rows }
    let marked: Int = rows.firstIndex(where: \.isMarked) ?? 0
    func distance(_ index: Int) -> Int {
      let hasBranches: Bool =
        index + 1 < rows.count && rows[index + 1].branch.count > rows[index].branch.count
      return index == marked ? 0 : index == 0 || hasBranches ? 1 : 1 + abs(index - marked)
    }
    let kept: [Int] = rows.indices.sorted { (distance($0), $0) < (distance($1), $1) }
      .prefix(Self.mostRows - 1).sorted()
    let more: Int = rows.count - kept.count
    return kept.map { rows[$0] } + [Row(cells: [say("… and \(more) more", "……另有 \(more) 项")])]
  }

  private func rows(of subject: VisibleChange.Subject) -> [Row] {
    switch subject {
    case .object(let kind, let key): return rows(ofKind: kind, key)
    case .machine(let name): return machines(marking: name)
    case .component(let name, let host): return components(name, on: host)
    case .container(let name, let host):
      let rows: [Row] = (engine(host)?.containers ?? []).map {
        var thing = Panorama.Thing($0)
        if let health = $0.health { thing.state += " (\(health.status))" }
        return Row(
          cells: ["container " + $0.name, thing.state, thing.labels], isMarked: $0.name == name)
      }
      return marking(rows, orGone: "container " + name)
    case .image(let name, let host):
      let rows: [Row] = (engine(host)?.images ?? []).flatMap { image in
        image.tags.map { Row(cells: ["image " + $0, image.shortID], isMarked: $0 == name) }
      }
      return marking(rows, orGone: "image " + name)
    case .dockerNetwork(let name, let host):
      let rows: [Row] = (engine(host)?.networks ?? []).filter { !$0.subnet.isEmpty }.map {
        Row(cells: ["network " + $0.name, $0.subnet], isMarked: $0.name == name)
      }
      return marking(rows, orGone: "network " + name)
    case .volume(let name, let host):
      let rows: [Row] = (engine(host)?.volumes ?? []).map {
        Row(cells: ["volume " + $0.name], isMarked: $0.name == name)
      }
      return marking(rows, orGone: "volume " + name)
    case .layer(let steps):
      return steps.enumerated().map { index, step in
        Row(
          cells: [step.isCached ? say("cached", "缓存") : say("built", "新建"), step.instruction],
          isMarked: index == steps.count - 1)
      }
    case .packet(let path):
      return path.enumerated().map { index, name in
        Row(branch: index == 0 ? "" : "→ ", cells: [name], isMarked: index == path.count - 1)
      }
    }
  }

  /// Adds a row for a subject that does not exist at this point.
  func marking(_ rows: [Row], orGone name: String) -> [Row] {
    rows.contains(where: \.isMarked)
      ? rows : rows + [Row(cells: [name, say("(doesn't exist)", "（不存在）")], isMarked: true)]
  }

  private func engine(_ host: String) -> DockerEngine? { world.dockers.first { $0.host == host } }

  /// Each node with its status and pods, or the Docker hosts.
  func machines(marking name: String) -> [Row] {
    func link(_ host: String) -> String {
      world.faults.cutOff.contains(host) ? " ✗ " + ClusterStatus.cutOff[language] : ""
    }
    guard name.isEmpty || world.api.store.get(Node.self, ObjectKey("", name)) != nil else {
      let rows: [Row] = world.dockers.filter { $0.host != Place.workstationName }.map { engine in
        Row(
          cells: [engine.host, engine.containers.map(\.name).joined(separator: ", ")],
          isMarked: engine.host == name)
      }
      return rows.contains(where: \.isMarked) ? rows : [Row(cells: [name], isMarked: true)]
    }
    let pods: [String: [Object<Pod>]] = Dictionary(
      grouping: world.api.store.tables[Catalog.pods].sorted().lazy.compactMap { $0 as? Object<Pod> }
        .filter { !Panorama.isSystem($0.namespace) }, by: \.spec.nodeName)
    return world.api.store.tables[Catalog.nodes].sorted().flatMap { record -> [Row] in
      guard let node = record as? Object<Node> else { return [] }
      let status: String =
        (node.isMarkedReady ? "Ready" : "NotReady")
        + (node.spec.unschedulable ? ",SchedulingDisabled" : "") + link(node.name)
      let names: [String] = (pods[node.name] ?? []).prefix(8).map(\.name)
      let isMarked: Bool = node.name == name
      let taints: [Row] = (isMarked ? node.taintTexts : []).map {
        Row(branch: "  ", cells: [say("taint ", "污点 ") + $0])
      }
      return [Row(cells: [node.name, status, names.joined(separator: " ")], isMarked: isMarked)]
        + taints
    }
  }

  /// Every instance of a component, with its state.
  private func components(_ name: String, on host: String) -> [Row] {
    let status = ClusterStatus(world)
    func row(_ part: ComponentStatus, on node: String, isMarked: Bool) -> Row {
      // The new holder of a Lease has not seen the response yet.
      let holder: String? = world.api.store.get(Lease.self, ObjectKey("kube-system", part.name))?
        .spec.holderIdentity
      let isElected: Bool =
        [.waitsForLease, .standsBy].contains(part.condition)
        && holder?.hasPrefix(node + "_") == true
      let condition: ComponentStatus.Condition = isElected ? .leads : part.condition
      let state: String = condition == .running ? say("running", "运行中") : condition.text[language]
      return Row(cells: [part.name + (node.isEmpty ? "" : "@" + node), state], isMarked: isMarked)
    }
    if name.hasPrefix("etcd") {
      return status.etcdMembers.enumerated().map { index, member in
        var shown: Row = row(member, on: "", isMarked: member.name == host || member.name == name)
        if world.etcd.leader == index { shown.cells[1] = say("leader", "领导者") }
        return shown
      }
    }
    let nodes: [String] = Array(world.kubelets.names.prefix(12))
    let rows: [Row] = nodes.flatMap { node in
      (status.controlPlane(on: node) + status.agents(on: node)).filter { $0.name.hasSuffix(name) }
        .map { row($0, on: node, isMarked: host.isEmpty || host == node) }
    }
    guard rows.isEmpty else { return rows }
    let plane: [Component] =
      [.apiServer, .scheduler, .controllerManager]
      + (world.hasCloud ? [.cloudControllerManager] : [])
    guard plane.contains(where: { $0.name.hasSuffix(name) }) else {
      return world.isLaboratory
        ? [Row(cells: [name + (host.isEmpty ? "" : "@" + host)], isMarked: true)]
        : machines(marking: host)
    }
    return plane.map {
      let part = ComponentStatus(name: $0.name, component: $0, condition: status.condition(of: $0))
      return row(part, on: "", isMarked: $0.name.hasSuffix(name))
    }
  }
}
