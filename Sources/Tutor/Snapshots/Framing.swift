import Cluster
import Narration
import Timeline

/// What a picture shows, parsed from the arguments of the `picture` command or from a lesson's
/// `picture` field.
package struct Framing: Hashable, Sendable {
  /// An optional detail on a picture's cards. Lesson files use the raw values, so they must not
  /// change.
  package enum Fact: String, Sendable, CaseIterable {
    case containers, mounts, labels, images, addresses, requests, scores, layers
    case metrics, memory, tolerations, versions, runs, sandbox, quorum, dns
    case expiry, logs, warnings, corefile
    case flannelRoutes = "flannel-routes"
    /// Turns off the facts that are shown when none is named.
    case plain
  }

  /// Something to draw: `KIND`, `KIND/NAME` or `NAMESPACE:KIND/NAME`. NAME may contain `*`.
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

    /// False for a momentary subject, such as a request, which is not kept on the `Stage`.
    package var isLasting: Bool {
      !sendsRequest
        && !["traffic", "commands", "cause", "selector", "credentials", "compose"].contains(kind)
    }

    package var isMachine: Bool { ["node", "nodes", "host", "hosts"].contains(kind) }

    package func matches(_ text: String) -> Bool { name.map(text.isLike) ?? true }
  }

  /// If this is empty, the picture shows the subject of the current change, or what changed last.
  package var subjects: [Subject] = []
  package var facts: Set<Fact> = []
  /// Paths, such as `.metadata.finalizers`, whose values are shown on each object that has them.
  package var fields: [String] = []
  /// Absolute paths and `$VARIABLE`s, which are looked up in each running container.
  package var lookups: [String] = []
  /// The arguments of the `why` command whose answer is drawn for the subject `cause`.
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

/// Everything that determines a picture besides the world: its framing, and the change to
/// highlight.
package struct Focus: Sendable {
  package var framing: Framing?
  /// The subject of the highlighted change.
  package var subject: VisibleChange.Subject?
  /// The kind of the highlighted change, which selects default facts.
  package var change: VisibleChange.Kind?
  /// The requests to draw for the subject `traffic`; nil for those of the last line that sent any.
  package var traffic: [RequestTally]?
  /// True if a web page draws the requests even if the framing does not name `traffic`.
  package var addsTraffic: Bool = false
  /// The lines that the subject `commands` chooses from; nil for the last three.
  package var commands: [EndedLine]?
  /// The subjects that an open task asks the learner to create.
  package var goals: [Framing.Subject] = []
  package var stage = Stage()

  package init(_ framing: Framing? = nil) { self.framing = framing }

  /// A copy that also draws these requests.
  package func adding(_ traffic: [RequestTally]) -> Focus {
    var focus: Focus = self
    focus.traffic = traffic
    focus.addsTraffic = !traffic.isEmpty
    return focus
  }

  /// A copy that highlights a change; unchanged if `change` is nil.
  package func at(_ change: VisibleChange?) -> Focus {
    guard let change else { return self }
    var focus: Focus = self
    focus.subject = change.subject
    focus.change = change.kind
    return focus
  }
}
