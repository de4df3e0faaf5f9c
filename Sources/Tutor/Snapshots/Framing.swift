import Cluster
import Narration
import Timeline

/// What a picture shows: the words of the `picture` command, or of a lesson's `picture` field.
package struct Framing: Hashable, Sendable {
  /// Lesson files name these, so a raw value never changes.
  package enum Fact: String, Sendable, CaseIterable {
    case containers, mounts, labels, images, addresses, requests, scores, layers
    case metrics, memory, tolerations, versions, runs, sandbox, quorum, dns
    case expiry, logs, warnings, corefile
    case flannelRoutes = "flannel-routes"
    /// Turns off the facts that are shown when none is named.
    case plain
  }

  /// `KIND`, `KIND/NAME` or `NAMESPACE:KIND/NAME`. NAME may contain `*`.
  package struct Subject: Hashable, Sendable {
    package let word: String
    package let namespace: String?
    package let kind: String
    package let name: String?

    package init(_ word: String) {
      self.word = word
      let head: Substring = word.prefix { $0 != "/" }
      let parts: [Substring] = head.split(separator: ":", maxSplits: 1)
      namespace = parts.count == 2 ? String(parts[0]) : nil
      kind = String(parts.last ?? "").lowercased()
      name = head.count < word.count ? String(word.dropFirst(head.count + 1)) : nil
    }

    package var sendsRequest: Bool { kind == "request" || kind == "lookup" }

    /// False for what happened at one moment, which does not stay on a stage.
    package var isLasting: Bool {
      !sendsRequest
        && !["traffic", "commands", "cause", "selector", "credentials", "compose"].contains(kind)
    }

    package var isMachine: Bool { ["node", "nodes", "host", "hosts"].contains(kind) }

    package func matches(_ text: String) -> Bool { name.map(text.isLike) ?? true }
  }

  /// Without any, the picture has the subject of the current change, or what changed last.
  package var subjects: [Subject] = []
  package var facts: Set<Fact> = []
  /// Paths, such as `.metadata.finalizers`, whose values are shown on each object that has them.
  package var fields: [String] = []
  /// Absolute paths and `$VARIABLE`s, which are looked up in each running container.
  package var lookups: [String] = []
  /// The arguments of the `why` whose answer the subject `cause` draws.
  package var question: [String] = []

  package var namesTraffic: Bool { subjects.contains { $0.kind == "traffic" } }

  package init(words: [String] = []) {
    for word in words {
      if let fact = Fact(rawValue: word) {
        facts.insert(fact)
      } else if word.hasPrefix(".") {
        fields.append(word)
      } else if word.hasPrefix("/") || word.hasPrefix("$") {
        lookups.append(word)
        facts.insert(.containers)
      } else {
        subjects.append(Subject(word))
      }
    }
  }
}

/// A framing, and the change that its picture marks.
package struct Focus: Sendable {
  package var framing: Framing?
  package var subject: VisibleChange.Subject?
  /// The kind of the change, which suggests facts.
  package var change: VisibleChange.Kind?
  /// The requests of the subject `traffic`; nil for those of the last line that had any.
  package var traffic: [RequestTally]?
  /// True if a page draws them even if the framing does not name them.
  package var addsTraffic: Bool = false
  /// The lines that the subject `commands` chooses from; nil for the last three.
  package var commands: [EndedLine]?
  /// The subjects that an open task asks the learner to create.
  package var goals: [Framing.Subject] = []
  package var stage = Stage()

  package init(_ framing: Framing? = nil) { self.framing = framing }

  /// The same picture with requests on top of it.
  package func adding(_ traffic: [RequestTally]) -> Focus {
    var focus: Focus = self
    focus.traffic = traffic
    focus.addsTraffic = !traffic.isEmpty
    return focus
  }

  /// The same framing at a change; unchanged if there is none.
  package func at(_ change: VisibleChange?) -> Focus {
    guard let change else { return self }
    var focus: Focus = self
    focus.subject = change.subject
    focus.change = change.kind
    return focus
  }
}
