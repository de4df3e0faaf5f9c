import Answers
import Cluster
import Console

/// Recognizes keywords that were typed as if into a search engine, so that the tutor searches the
/// course instead of running them. `name` is the line's first word. `tools` and `subjects` list
/// programs that people also talk about, such as kubectl and helm.
extension SentenceDetector {
  /// True for words that are neither a sentence nor a plausible command, such as
  /// `etcd backup command`, `split traffic by weight` and `kubeadm init 卡在拉镜像`.
  var isSearchPhrase: Bool {
    // Shell syntax marks a command, but apostrophes in contractions and kubectl's `<none>` do not.
    let unquoted: String = words.filter { !Self.isContraction($0) }.joined(separator: " ")
    let plain: String = ["<none>", "<pending>", "<unknown>"].reduce(unquoted) {
      $0.replacing($1, with: "")
    }
    guard console.shellPrompt == nil, words.count > 1, !words.contains("--"),
      !plain.contains(where: "|&;<>$'\"#\\\n".contains)
    else { return false }
    let hasChineseWord: Bool = words.dropFirst().contains { $0.first?.isHan == true }
    let isProse: Bool =
      words.dropFirst().dropLast().contains { Self.connectives.contains([$0]) }
      || words.count > 3 && ["a", "an"].contains(words[1]) && words[2].count > 2
    let hasOptions: Bool = plain.contains("=") || words.contains { $0.hasPrefix("-") }
    // An unknown first word begins a search, unless it is a typo or a real but unsimulated program.
    guard startsWithCommand else {
      if hasChineseWord || isProse && (words.count > 4 || !hasOptions) { return true }
      return words.count > 2 && !hasOptions && !resemblesCommand
        && MissingPrograms.limitation(onMachine: name) == nil
    }
    // The line starts with a real command, so it takes stronger evidence not to run it.
    guard !hasOptions else { return false }
    if Self.verbs.contains([name]) { return isProse && words.count > 3 }
    guard Self.tools.contains([name]) || Self.subjects.contains([name]), !words.contains("echo")
    else { return false }
    if Self.chineseReports.occurs(in: phrase.words) || text.contains("报 ") || endsWithQuestion {
      return true
    }
    return !Self.tools.contains([name]) && !Self.commandsWithKeywords.contains([name])
      && (isProse || words.count > 3 && hasChineseWord)
  }

  /// True if the part after the last comma is a question, as in
  /// `docker ate my disk, how do I clean up`.
  private var endsWithQuestion: Bool {
    text.split(separator: ", ").dropFirst().last
      .map { SentenceDetector(String($0), at: console).isQuestion } ?? false
  }

  /// Words that are neither subcommands nor likely names of objects.
  private static let connectives = PhraseList(
    """
    to|into|from|with|without|of|for|in|on|by|over|across|after|as|and|if|the|my|is|are|not|when
    shows|stuck
    """)

  /// Commands that also begin the description of a goal.
  private static let verbs = PhraseList(
    "test|split|set|find|sort|kill|export|forward|load|wait|join|expand")

  /// Commands whose arguments can read like prose, as in `ip route get to 10.0.0.1` and
  /// `helm install my chart`.
  private static let commandsWithKeywords = PhraseList("ip|bridge|env|exec|command|busybox|helm")

  private static let chineseReports = PhraseList("报错|提示|显示|卡在|卡住|一直|失败|不了")
}
