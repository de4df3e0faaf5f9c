import Messages

/// A component's selection of one candidate among several, which `why` uses to explain questions
/// such as why a pod runs on its node.
public struct Choice: Hashable, Sendable {
  /// The kind of thing that was chosen.
  public enum Question: Hashable, Sendable {
    case node, preemptionVictim, evictionVictim, podToRemove, backend, ingressRule, route, volume
  }

  /// What set the winner apart from the runner-up.
  public enum Basis: Hashable, Sendable {
    case onlyCandidate
    /// A setting decided. The text is a clause that follows "because", with the values that were compared.
    case rule(Setting, Text)
    /// These candidates, the winner among them, were equal. The text says how the tie was broken; nil means at random.
    case tie([String], Text? = nil)
  }

  public struct Candidate: Hashable, Sendable {
    public let name: String
    /// Its value under the deciding rule, or why it was ruled out.
    public let detail: Text?

    public init(_ name: String, _ detail: Text? = nil) {
      self.name = name
      self.detail = detail
    }
  }

  public let question: Question
  /// The component that chose, such as `kube-scheduler`.
  public let chooser: String
  /// What the choice was for: a title such as `Pod web`, a URL or an address.
  public let purpose: String
  /// All candidates, including the winner, from best to worst.
  public let candidates: [Candidate]
  public let winner: String
  public let basis: Basis
  public let evidence: [Evidence]
  /// A sentence about a setting that mattered without deciding, without the final period.
  public var note: Text?

  public init(
    _ question: Question, by chooser: String, for purpose: String, among candidates: [Candidate],
    winner: String, _ basis: Basis, evidence: [Evidence] = []
  ) {
    self.question = question
    self.chooser = chooser
    self.purpose = purpose
    self.candidates = candidates
    self.winner = winner
    self.basis = basis
    self.evidence = evidence
  }
}
