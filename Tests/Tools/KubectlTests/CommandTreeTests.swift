import Flags
import Testing

@Suite struct CommandTreeTests {
  private let tree = CommandTree(
    ["get", "create", "create job", "create service nodeport", "repo list"],
    paths: { [$0.split(separator: " ").map(String.init)] },
    aliases: { $0 == "repo list" ? ["ls"] : [] }, groupAliases: ["svc": "service"])

  /// A line, and the path, command and arguments that it resolves to.
  static let table: [(line: String, result: String)] = [
    ("", "||"),
    ("get pods", "get|get|pods"),
    ("nosuch get", "||nosuch get"),
    ("repo", "repo||"),
    ("repo ls x", "repo list|repo list|x"),
    ("ls", "||ls"),
    ("create svc", "create service||"),
    ("create svc nodeport a", "create service nodeport|create service nodeport|a"),
    ("-n get repo --debug list", "repo list|repo list|-n get --debug"),
    ("-nx --namespace=x get", "get|get|-nx --namespace=x"),
    ("--unknown get", "||--unknown get"),
    ("--edit create job", "||--edit create job"),
    ("create --edit job", "create job|create job|--edit"),
    ("create -- job", "create|create|-- job"),
    ("- get -n", "get|get|- -n"),
  ]

  @Test(arguments: table.indices) func findsCommandsAmongFlags(_ index: Int) {
    let (line, result) = Self.table[index]
    let global = [FlagSpec("namespace", "n"), FlagSpec("debug", nil, .bool)]
    let found = tree.find(line.split(separator: " ").map(String.init)) {
      global + ($0 == "create" ? [FlagSpec("edit", nil, .bool)] : [])
    }
    let parts = [found.path, [found.command ?? ""], found.arguments]
    #expect(parts.map { $0.joined(separator: " ") }.joined(separator: "|") == result, "\(line)")
  }

  @Test func emptyWordIsSkippedOrEndsTheSearch() {
    #expect(tree.find(["", "get"]) { _ in [] }.command == "get")
    #expect(tree.find(["", "get"], skipsEmptyWords: false) { _ in [] }.firstArgument == "")
  }

  @Test func matchStopsAtAFlag() {
    let found = tree.match(["create", "--edit", "job"])
    #expect(found.command == "create")
    #expect(found.arguments == ["--edit", "job"])
  }

  @Test func completionAndSuggestionsLeaveOutAliases() {
    #expect(tree.words(after: []) == ["create", "get", "repo"])
    #expect(tree.words(after: ["repo"]) == ["list"])
    #expect(tree.suggestions(for: "gte") == "\n\nDid you mean this?\n\tget\n")
    #expect(tree.suggestions(for: "cr") == "\n\nDid you mean this?\n\tcreate\n")
    #expect(tree.suggestions(for: "ls") == "")
  }
}
