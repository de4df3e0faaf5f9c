import Answers
import Scoring
import Testing

/// Lines that are near a choice, or that only look like one.
@Suite struct OfferTests {
  private static let commands: Set<String> = [
    "on", "kubectl", "kubelet", "sleep", "back", "yes", "ls", "helm", "docker", "ping", "timeout",
    "kill", "stop", "start", "wait", "forward",
  ]

  private func reader(_ choices: String) -> AnswerReader {
    let wordings = choices.split(separator: " | ").map(String.init)
    return AnswerReader(
      .choice, letters: wordings.indices.map(AnswerReader.letter), wordings: wordings)
  }

  private func read(_ line: String, _ reader: AnswerReader) -> String? {
    reader.read(line: line, isCommand: Self.commands.contains).words?.first
  }

  @Test(arguments: [
    ("ClusterFirst | ClusterFirstWithHostNet", "the WithHostNet one"),
    ("Yes. | No.", "it won't have one"), ("不能。 | 能。", "不会断"),
    ("port 80, target port 8000 | port 8000, target port 80", "port is 8000 and target port is 80"),
  ])
  func theNearestChoiceIsOffered(_ choices: String, _ line: String) {
    #expect(reader(choices).offer(for: line) == ["b"])
  }

  @Test func aSynonymIsOnlyOffered() {
    let asked = reader("Ignore it. | Delete it. | Take it over as a replica.")
    #expect(read("adopt it", asked) == nil)
    #expect(asked.offer(for: "adopt it") == ["c"])
  }

  @Test(arguments: ["kubectl delete pod web", "helm uninstall web", "on node-1 ls", "sleep 5"])
  func commandsAreNotAnswers(_ line: String) {
    let asked = reader("kubectl deletes the pod. | Helm uninstalls web. | On node-1. | 5 seconds.")
    #expect(asked.read(line: line, isCommand: Self.commands.contains) == .none)
  }
}
