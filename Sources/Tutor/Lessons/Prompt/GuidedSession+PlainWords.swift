import Answers
import Console
import Scoring

/// Lets a learner control a session in everyday English or Chinese. A `Phrase` is a line split into
/// normalized words, and the `PhraseList`s at the end of this file hold the known wordings.
extension GuidedSession {
  /// Translates everyday words, such as "go back" or "ok", to a tutor command; nil if they are not
  /// one. The command is recorded instead of the words.
  func command(meantBy line: String) -> String? {
    let words: [String] = Phrase(line).words
    let core: [String] = Phrase(tokens: words).removing(courtesies).words
    // `world.reader` is a simulated process that is reading the terminal, and so owns the line.
    guard !words.isEmpty, promptConsole.world.reader == nil else { return nil }
    if line == "back" {
      // With piped input, and while tracing a packet, `back` stays the debugger command that goes
      // back one event or hop.
      let isReading: Bool =
        mode == .lesson && console.debugger.traceWalk == nil && !console.isElsewhere
      return isReading && sessionSettings.isInteractive ? "previous" : nil
    }
    // `enter` is the input that has the effect of pressing Enter in this mode.
    let enter: String = mode == .lesson ? "next" : ""
    let command: String? =
      switch (core.isEmpty ? "ok" : phrases.first { $0.list.contains(core) }?.name, mode) {
      case ("previous", .sandbox): "rewind"
      case ("ok", .sandbox), ("hint", .sandbox), ("skip", .sandbox): nil
      case ("ok", .exam): "objective"
      case ("ok", _) where expectsCommands: enter
      // In an interview, Enter would reveal the key points or claim none of them.
      case ("ok", _): controls.actions.contains(where: \.isPrimary) ? nil : "objective"
      case ("continue", _) where canContinue: "continue"
      case ("continue", .exam): "next"
      case ("continue", _): enter
      case ("return", .sandbox): isInPast ? "exit" : nil
      case ("return", _) where isInPast && !isElsewhere: enter
      case ("return", _): isElsewhere || line == "return" ? "return" : "previous"
      case (let name, _): expectsCommands || name != "why" ? name : "objective"
      }
    guard let command, command != line else { return nil }
    guard let reader = openReader, reading(line).words != nil else { return command }
    // At a free-text question any word reads as an answer, so the line counts as one only if it is
    // a known answer or would earn points.
    var copy: Self = self
    copy.submit(line)
    let isAnswer: Bool =
      ![.word, .list].contains(reader.form) || reader.candidate(equalTo: Phrase(line)) != nil
    return isAnswer || zip(copy.items, items).contains { $0.score > $1.score } ? nil : command
  }

  /// The tutor command that a question such as "how do I go back?" asks about.
  func tutorVerb(askedFor question: String) -> TutorCommand? {
    let all: Phrase = Phrase(question).removing(courtesies)
    let wish: [String] = all.removing(questionFrames).words
    guard !wish.isEmpty, wish != all.words else { return nil }
    let listed: String? = phrases.first { $0.list.contains(wish) }?.name
    let spelled: [String] = [wish.joined(separator: " "), wish.joined()]
    let control: String? = spelled.lazy.compactMap { ControlWord.find($0)?.word.rawValue }.first
    let name: String? =
      switch (listed ?? control, mode) {
      case ("previous", .sandbox): "rewind"
      case ("continue", .lesson): "next"
      case ("why", _): nil
      case (let name, _): name
      }
    return name.flatMap(commands.named)
  }
}

/// The openings of a question about how to do something.
private let questionFrames = PhraseList(
  """
  how do i get|how can i get|how do i|how can i|how to|can i|怎么才能|怎么|怎样|如何|我能|能不能|我
  """)

/// Polite words and acknowledgments. Alone they mean "ok", and otherwise they are ignored.
private let courtesies = PhraseList(
  """
  ok|okay|alright|all right|got it|i got it|i get it|i see|understood|i understand|makes sense|fine
  cool|great|sure|thanks|thank you|please|let's|lets|好|好的|好了|行|嗯|哦|可以|收到|明白|明白了|我明白了
  懂了|我懂了|知道了|我知道了|了解|没问题|谢谢|请|吧|啊|呀|呢|那
  """)

/// Each row has a command, followed by other ways to say it.
private let phrases: [(name: String, list: PhraseList)] = """
  continue|go on|go ahead|carry on|keep going|move on|proceed|next|next step|next one|继续|接着|下一步|下一页
  previous|back|go back|go back one step|go back a step|previous step|回去|后退|退回|上一步|返回上一步|回到上一步
  return|come back|back to the present|return to the present|返回|回来|回到现在
  why|but why|why is that|why's that|how come|what happened|what went wrong|为什么|为啥|为何|怎么回事
  hint|another hint|next hint|i need a hint|can i have a hint|提示|给我提示|给我一个提示
  skip|skip this step|skip this question|skip this task|跳过|跳过这一步|跳过这步
  undo|undo that|撤销|撤回
  """.split(separator: "\n").map { (String($0.prefix { $0 != "|" }), PhraseList(String($0))) }
