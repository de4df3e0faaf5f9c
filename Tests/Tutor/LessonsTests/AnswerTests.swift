import Lessons
import Testing

/// Answers as people type them, beside lines that are none.
@Suite struct AnswerTests {
  private func read(_ form: Question.Form, _ line: String) -> AnswerReader.Reading {
    let known = ["on", "kubectl", "sleep", "b", "c", "back", "yes", "ls", "next", "n"]
    return AnswerReader(form, letters: form == .choice ? ["a", "b", "c"] : [])
      .read(line: line, isCommand: known.contains)
  }

  @Test(arguments: [
    ("3", 3), ("３", 3), ("answer 3", 3), ("answer ３。", 3), ("answer 3个", 3), ("3 pods", 3),
    ("三", 3), ("三个", 3), ("answer 三", 3), ("answer：3", 3), ("answer　3", 3), ("两个。", 2),
    ("three", 3), ("Three.", 3), ("sixty-two", 62), ("十二", 12), ("一千四百五十", 1450), ("六二", 62),
    ("1,450", 1450), ("一百零五", 105), ("none", 0), ("一个也没有", 0), ("answer it is 3", 3), ("(3)", 3),
    ("答案是 3", 3), ("有三个", 3),
  ]) func numbers(_ line: String, _ value: Int) {
    #expect(read(.number, line) == .answer([String(value)]))
  }

  @Test(arguments: [
    "b", "B", "b.", "B。", "（b）", "answer b", "answer：b", "answer Ｂ", "选b", "选 b",
    "b: it is learned", "b吧",
  ]) func letters(_ line: String) {
    #expect(read(.choice, line) == .answer(["b"]))
  }

  /// People write what a choice says, or how it begins.
  @Test(arguments: [
    ("etcd", "a"), ("The kubelet.", "b"), ("answer kubelet", "b"), ("yes", "c"),
    ("yes, because the kubelet starts it", "c"), ("http://cart", "d"), ("http://cart.shop", "e"),
  ]) func choicesInTheirOwnWords(_ line: String, _ letter: String) {
    let reader = AnswerReader(
      .choice, letters: ["a", "b", "c", "d", "e"],
      wordings: [
        "etcd", "the kubelet", "Yes, because the kubelet starts it.", "http://cart",
        "http://cart.shop",
      ])
    let known = ["etcd", "yes", "kubectl"]
    #expect(reader.read(line: line, isCommand: known.contains) == .answer([letter]))
    #expect(reader.read(line: "kubectl get pods", isCommand: known.contains) == .none)
  }

  @Test(arguments: ["第二个", "２。", "二", "the second one", "不会", "no"])
  func choicesByPlaceOrSense(_ line: String) {
    let reader = AnswerReader(.choice, letters: ["a", "b"], wordings: ["能", "不能，没有调度器"])
    #expect(reader.read(line: line, isCommand: { _ in false }) == .answer(["b"]))
  }

  @Test func aWordOfOneChoiceIsThatChoice() {
    let reader = AnswerReader(
      .choice, letters: ["a", "b"],
      wordings: ["That of the route to pod4", "That of the bridge cbr0 (网桥)"])
    func read(_ line: String) -> AnswerReader.Reading { reader.read(line: line) { $0 == "route" } }
    for line in ["the bridge", "cbr0", "网桥", "I think b"] { #expect(read(line) == .answer(["b"])) }
    #expect(read("that") == .notOffered)
    #expect(read("route") == .none)
  }

  @Test func aNumberIsNoPlaceAmongNumbers() {
    let reader = AnswerReader(.choice, letters: ["a", "b"], wordings: ["2 pods", "3 pods"])
    #expect(reader.read("2") == .notOffered)
  }

  /// Meant as an answer, but nothing that can be chosen: it costs nothing.
  @Test(arguments: ["d", "answer d", "answer", "2", "answer 2", "answer pod4"])
  func whatIsNotOffered(_ line: String) {
    #expect(read(.choice, line) == .notOffered)
  }

  /// Letters are answers too where a number is wanted, and no words of the debugger.
  @Test(arguments: ["b", "c", "b."]) func lettersForNumbers(_ line: String) {
    #expect(read(.number, line) == .notOffered)
  }

  @Test(arguments: [
    "on pod1 ping -c 1 10.244.2.3", "kubectl get pods", "sleep 5", "next", "n", "",
    "kubctl get pods",
    "ls | wc -l", "x=3",
  ]) func otherLines(_ line: String) {
    #expect(read(.number, line) == .none)
    #expect(read(.choice, line) == .none)
  }

  @Test func wordsAndLists() {
    #expect(read(.word, "answer “Node”。") == .answer(["node"]))
    #expect(read(.word, "node") == .answer(["node"]))
    #expect(read(.word, "ls") == .none)
    #expect(read(.list, "answer b1、a1 和 plain") == .answer(["a1", "b1", "plain"]))
  }
}
