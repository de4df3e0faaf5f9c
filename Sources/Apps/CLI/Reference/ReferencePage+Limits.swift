import Cluster
import Docker
import Etcdctl
import Getopt
import Helm
import Kubeadm
import Kubectl
import Machines
import Messages
import Servers
import Shell

/// A section of docs/reference/limits.md.
struct LimitsTopic {
  /// The argument of `kubestep reference --limits`.
  let name: String
  let title: String
  let tables: [[LimitationTable]]
  /// The tables that describe single flags, which only the topic's own listing shows.
  var flags: [FlagTable] = []

  /// The known differences from a real system that get no note, in Markdown.
  var differences: [String] { Self.differencesByTopic[name] ?? [] }

  private static let differencesByTopic: [String: [String]] = {
    let names: [String] = all.map(\.name)
    var topic: String?
    return RowFile("differences.txt", text: EmbeddedFiles.text).read(into: [:]) { entries, row in
      if let heading = row.heading {
        topic = try heading.name("topic", among: names)
        return
      }
      guard let topic else { throw row.problem("no topic") }
      entries[topic, default: []].append(row.text)
    }
  }()

  static var all: [LimitsTopic] {
    let clients: FlagTables = .clients
    return [
      .init(name: "kubectl", title: "kubectl", tables: [KubectlLimitations.tables]),
      .init(name: "api", title: "The Kubernetes API", tables: [APILimitations.tables]),
      .init(
        name: "control-plane", title: "The control plane and etcd",
        tables: [ComponentLimitations.tables, EtcdLimitations.tables],
        flags: FlagTables.controlPlane.all.filter { $0.command != "kubelet" }
          + [FlagTables.servers["KubeSchedulerConfiguration"]]),
      .init(
        name: "nodes", title: "Nodes, storage and monitoring",
        tables: [KubeletLimitations.tables, MonitoringLimitations.tables]),
      .init(
        name: "clusters", title: "kubeadm, minikube and gcloud",
        tables: [KubeadmLimitations.tables, DesktopLimitations.tables],
        flags: [clients["kubeadm *"], clients["minikube *"], clients["gcloud *"]]),
      .init(name: "helm", title: "Helm", tables: [HelmLimitations.tables]),
      .init(
        name: "networking", title: "Cluster networking and DNS",
        tables: [NetworkAgentLimitations.tables, CorefileLimitations.tables]),
      .init(
        name: "ingress", title: "Ingress, nginx and add-ons",
        tables: [
          IngressLimitations.tables, NginxLimitations.tables, GatewayLimitations.tables,
          AddOnLimitations.tables,
        ]),
      .init(name: "docker", title: "Docker", tables: [DockerLimitations.tables]),
      .init(name: "build", title: "Docker builds", tables: [BuildLimitations.tables]),
      .init(
        name: "compose", title: "Docker Compose", tables: [ComposeLimitations.tables],
        flags: FlagTables.docker.all.filter { $0.command.hasPrefix("compose ") }),
      .init(
        name: "images", title: "Images and servers",
        tables: [ImageLimitations.tables, ServerLimitations.tables],
        flags: ["psql", "mysql", "redis-cli", "python", "node"].map { FlagTables.servers[$0] }),
      .init(
        name: "shell", title: "The shell and Linux commands",
        tables: [
          ShellLimitations.tables, MissingPrograms.tables,
          [WorkstationFiles.limitations],
        ],
        flags: FlagTables.linux.all + FlagTables.shell.all),
      .init(
        name: "network-tools", title: "Network commands, URLs and paths",
        tables: [
          NamespaceLimitations.tables, NetworkToolLimitations.tables, URLLimitations.tables,
          PathLimitations.tables,
        ],
        flags: FlagTables.network.all + FlagTables.networkKeywords.all),
    ]
  }
}

extension ReferencePage {
  /// The source of docs/reference/limits.md.
  static var limits: ReferencePage {
    let topics: [LimitsTopic] = LimitsTopic.all
    var page = ReferencePage()
    page.heading(1, "What is not simulated")
    page.paragraph(
      "Everything in the tables gets a `kubestep: not simulated` note, which says what the real feature does and what to try instead. "
        + "The list after each table has known differences from real systems that get no note. These lists are not complete. "
        + "[What the model simulates](simulation.md) gives an overview.")
    page.paragraph(
      "This page leaves out individual flags. `kubestep reference --limits TOPIC` lists those too, and describes each name in a row that says \"Varies.\" "
        + "`kubestep reference --limits` generates this page; do not edit it.")
    page.paragraph(
      topics.map { topic in
        let anchor: String = topic.title.lowercased().filter { $0 != "," }.replacing(" ", with: "-")
        return "- [\(topic.title)](#\(anchor)): `\(topic.name)`"
      }.joined(separator: "\n"))
    for topic in topics {
      page.heading(2, topic.title)
      let rows: [[String]] = topic.tables.joined().flatMap { table in
        let cells: [[String]] = summary(of: table.rows.filter { !$0.names.allSatisfy(isFlag) })
        return cells.isEmpty ? [] : [["**\(table.title)**", "", ""]] + cells
      }
      page.table(columns: ["Not simulated", "On a real system", "In kubestep"], rows)
      page.addDifferences(of: topic, headingLevel: 3)
    }
    return page
  }

  /// Every name of a topic, with its whole note, and then the topic's differences.
  static func limits(of topic: LimitsTopic) -> ReferencePage {
    var page = ReferencePage()
    page.heading(1, topic.title)
    let flags = topic.flags.map { LimitationTable("`\($0.command)`", $0.rows(instead: .none)) }
    for table in topic.tables.joined() + flags where !table.rows.isEmpty {
      page.heading(2, table.title)
      page.paragraph(
        table.rows.map { item(code($0.names), [$0.real, $0.instead]) }.joined(separator: "\n"))
    }
    page.addDifferences(of: topic, headingLevel: 2)
    return page
  }

  private mutating func addDifferences(of topic: LimitsTopic, headingLevel: Int) {
    guard !topic.differences.isEmpty else { return }
    heading(headingLevel, "Differences that get no note")
    paragraph(topic.differences.map { "- " + $0 }.joined(separator: "\n"))
  }

  /// Whether a name is a flag, alone or after its command, as in `diff --prune`.
  private static func isFlag(_ name: String) -> Bool {
    name.split(separator: " ").last?.first == "-"
  }

  /// One table row for each run of consecutive limitations with the same advice.
  private static func summary(of rows: [LimitationTable.Row]) -> [[String]] {
    var runs: [(names: [String], real: String, instead: Text)] = []
    for row in rows {
      if runs.last?.instead != row.instead { runs.append(([], row.real.english, row.instead)) }
      let last: Int = runs.count - 1
      runs[last].names += row.names
      if runs[last].real != row.real.english || row.real == Limitation.undescribed {
        runs[last].real = "Varies."
      }
    }
    return runs.map { names, real, instead in
      var shown: [String] = names
      while shown.count > 1, code(shown).count > 80 { shown.removeLast() }
      let rest: String = shown.count < names.count ? " and \(names.count - shown.count) more" : ""
      return [code(shown) + rest, escaped(real), escaped(instead.english)]
    }
  }

  private static func item(_ term: String, _ sentences: [Text]) -> String {
    "- \(term): " + escaped(sentences.map(\.english).filter { !$0.isEmpty }.joined(separator: " "))
  }
}
