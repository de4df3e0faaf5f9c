import Cluster
import Manifest
import Narration
import Snapshots
import Timeline
import Tree

// Builds the cards (the boxes of a picture) for subjects that are not API objects: a Compose file,
// the control plane, recent commands, and the hosts of the flannel *laboratory*, which is a world
// with machines but no cluster. `eventCount` is the number of events up to the moment being drawn.
extension Illustrator {
  /// The services of a Compose file, and a customer who can reach those that publish a port.
  func composeCards(in name: String) -> [Card] {
    guard let content = text(ofFile: name, at: .workstation) ?? snapshot.timeline.file(name)?.text,
      let tree = try? ComposeYAML.documents(in: content).first,
      let services = tree["services"]?.object
    else { return [] }
    var project = Card("", tree["name"]?.string ?? name, id: "Project " + name)
    var customer: Card = customerCard
    project.parts = limited(services.map { $0.key }, keeping: { _ in false }) {
      Card("", $0, id: "Program " + $0)
    }
    customer.children = project.parts.filter { services[$0.name]?["ports"] != nil }
      .map { $0.reached(by: "") }
    return (customer.children.isEmpty ? [] : [customer]) + [project]
  }

  var customerCard: Card { Card("", say("customer", "顾客"), id: "Client customer") }

  var kubectlCard: Card {
    var card = Card("", "kubectl", id: ClusterScene.clientID)
    card.iconOverride = "Terminal"
    return card
  }

  /// The control plane without its components.
  var controlPlaneOutline: Card {
    var card = Card("", say("control plane", "控制平面"), id: ClusterScene.controlPlaneID)
    if world.isManaged { card.state = say("run by the provider", "由云厂商管理") }
    return card
  }

  var controlPlaneCards: [Card] {
    guard !world.kubelets.names.isEmpty else { return [] }
    var card: Card = controlPlaneOutline
    card.parts = (controlPlaneComponents.map(\.name) + ["etcd"]).flatMap {
      componentCards($0, on: "")
    }
    return [card]
  }

  /// The hosts of the flannel laboratory, with their daemons and pods.
  func laboratoryCards(named subject: Framing.Subject) -> [Card] {
    let all: [Card] = ClusterScene(self, isAboutDocker: false).overview.cards
    return all.filter { $0.idKind == "Host" && subject.matches($0.name) }.map { (host: Card) in
      var card: Card = host
      card.parts = all.filter { $0.enclosingID == host.id }
      card.update { if $0.hasRoutineState { $0.state = "" } }
      return card
    }
  }

  /// Recent commands with the end of their output. A client is linked to its server, if that is a subject.
  func commandCards(named subject: Framing.Subject) -> [Card] {
    let lines: [EndedLine] = (commands ?? Array(snapshot.endedLines.suffix(3))).filter {
      subject.matches($0.text) && $0.before.events <= eventCount
    }
    let words: [String] = framing.subjects.map(\.word)
    let names: [String] = lines.map(\.cardTitle)
    return lines.enumerated().map { (index: Int, line: EndedLine) -> Card in
      let name: String = names[index]
      var card = Card("", name, id: "Command \(index) " + name)
      if lines.count(where: { $0.text == line.text }) > 1 {
        let run: Int = lines[...index].count { $0.text == line.text }
        card.state = say("run \(run)", "第 \(run) 次")
      }
      for (label, text) in Self.excerpt(of: line.output) where !text.isEmpty {
        // Numeric output is not an error, even if the exit code is nonzero, as for a count of zero.
        let isError: Bool = line.hasFailed && line.number == nil
        card.facts.append(
          Card.Fact(label: label, text: Self.shortened(text), tone: isError ? .mismatch : nil))
      }
      // For two successive fractional readings from the same command, show their difference.
      if index > 0, names[index - 1] == name, let old = lines[index - 1].number,
        let new = line.number, old != old.rounded() || new != new.rounded()
      {
        card.note(say("difference", "差值"), "\(((new - old) * 1_000).rounded() / 1_000)")
      }
      let server: String? = ["kubectl": "component/kube-apiserver", "etcdctl": "etcd"][
        String(name.prefix { $0 != " " })]
      guard let server, words.contains(server), let target = cards(named: .init(server)).first
      else { return card }
      card.children = [target.reached(by: "", line.hasFailed ? .blocked : .sends)]
      return card
    }
  }

  /// Shortens a long line by removing its middle, because an error's cause is usually at the end.
  private static func shortened(_ text: String) -> String {
    guard text.count > 240 else { return text }
    let head: Substring = text.prefix(40)
    let tail: Substring = text.suffix(195)
    let start: String.Index = tail.prefix(30).firstIndex(of: " ") ?? tail.startIndex
    return "\(head[..<(head.lastIndex(of: " ") ?? head.endIndex)]) …\(tail[start...])"
  }

  /// The last lines of an output, or the cells of a table with one row, each with its heading.
  private static func excerpt(of output: String) -> [(label: String, text: String)] {
    let rows: [String] = output.split(separator: "\n").suffix(4).map { String($0.prefix(1_000)) }
    let cells: [[String]] = rows.map { row in
      row.split(separator: "  ").map { String($0).trimmed }.filter { !$0.isEmpty }
    }
    if rows.count == 2, rows[0].allSatisfy({ $0.isUppercase || " -()%".contains($0) }),
      (2...10).contains(cells[0].count), cells[0].count == cells[1].count
    {
      return zip(cells[0], cells[1]).map { ($0, $1) }
    }
    return rows.map { ("", $0.split(whereSeparator: \.isWhitespace).joined(separator: " ")) }
  }
}

extension EndedLine {
  /// The output, if it is only a number.
  fileprivate var number: Double? {
    let digits: Substring = output.dropLast(output.hasSuffix("\n") ? 1 : 0)
    return digits.allSatisfy { $0.isNumber || $0 == "." } ? Double(digits) : nil
  }

  /// The command without trailing filters such as `| head`. If the output is a number, `| grep` is
  /// kept because it says what was counted.
  fileprivate var cardTitle: String {
    let filters: [String] =
      number == nil ? ["| grep", "| head", "| tail", "| cut", " 2>"] : ["| cut"]
    let end: String.Index? = filters.compactMap { text.firstRange(of: $0)?.lowerBound }.min()
    return String(text[..<(end ?? text.endIndex)]).trimmed.oneLine.truncated(to: 72)
  }
}
