import Cluster
import Messages
import Shell
import Tree

/// `docs TOPIC`. It is a program rather than a verb, so that it works in pipes, on nodes and in exams.
struct Docs: TutorProgram {
  let name: String = TutorCommand.docs.name
  let isInContainers: Bool = false

  func run(_ arguments: [String], input: Bytes, _ system: inout System) throws(Halt) -> Int32 {
    let asksForHelp: Bool = arguments.contains("--help") || arguments.contains("-h")
    let topic: String = asksForHelp ? "" : String(arguments.joined(separator: " ").prefix(100))
    let page: String = try DocsRequest.page(on: topic, &system)
    system.print(page, terminator: "")
    return 0
  }
}

extension TutorCommand {
  package static let docs = Self(
    "docs", summary: Text("docs TOPIC: print an example to copy", "docs 主题：显示可复制的示例"),
    usage: Text(
      "docs [TOPIC]\nPrints a short manifest or command sequence, and the address of the official page. Without a topic, it lists them all. For example: docs pod > pod.yaml",
      "docs [主题]\n显示一份简短的清单或一组命令，以及官方文档的地址。不带主题时列出所有主题。例如：docs pod > pod.yaml"))
}
