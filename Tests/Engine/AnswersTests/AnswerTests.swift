import Answers
import Foundation
import Testing

/// Answers as people type them, beside lines that are none.
@Suite struct AnswerTests {
  private static let commands: Set<String> = [
    "on", "kubectl", "kubelet", "etcd", "sleep", "b", "c", "back", "yes", "ls", "next", "n",
  ]

  private func reader(_ form: AnswerForm, _ texts: [String]) -> AnswerReader {
    let isPrompt = { (text: String) in text.hasSuffix("?") || text.hasSuffix("？") }
    let items = texts.filter { !isPrompt($0) }
    let hasLetters = ![.number, .word, .list].contains(form)
    var reader = AnswerReader(
      form, letters: hasLetters ? items.indices.map(AnswerReader.letter) : [], places: items.count,
      wordings: hasLetters ? items : [])
    reader.prompts = texts.filter(isPrompt)
    reader.candidates = hasLetters ? [] : items
    return reader
  }

  @Test func phrasings() throws {
    let file = URL(fileURLWithPath: #filePath).deletingLastPathComponent()
      .appendingPathComponent("Scenarios/answers.tsv")
    let rows = try String(contentsOf: file, encoding: .utf8).split(separator: "\n")
    var current = AnswerReader(.number)
    var count = 0
    for row in rows where !row.hasPrefix("#") {
      let fields = row.split(separator: "\t").map(String.init)
      try #require(fields.count == 2)
      if row.hasPrefix("@ ") {
        let form = try #require(AnswerForm(rawValue: String(fields[0].dropFirst(2))))
        current = reader(form, fields[1].split(separator: " | ").map(String.init))
        continue
      }
      let read =
        switch current.read(line: fields[1], isCommand: Self.commands.contains) {
        case .answer(let words), .reworded(let words): words.joined(separator: " ")
        case .invalid: "again"
        case .none: "command"
        }
      #expect(read == fields[0], "\(current.form): \(fields[1])")
      count += 1
    }
    #expect(count >= 200)
  }

  @Test(
    arguments: [
      ("1 3", [1, 3]), ("13", [1, 3]), ("1-3", [1, 2, 3]), ("１、４", [1, 4]), ("一到三", [1, 2, 3]),
      ("all", [1, 2, 3, 4]), ("all but 2", [1, 3, 4]), ("none", []), ("", nil), ("5", nil),
      ("not 1", nil), ("3-1", nil),
    ] as [(String, [Int]?)]) func points(_ line: String, _ expected: [Int]?)
  {
    #expect(AnswerReader.points(in: line, count: 4) == expected)
  }

  @Test func lettersContinueAfterZ() {
    #expect([0, 25, 26, 27, 52].map(AnswerReader.letter) == ["a", "z", "aa", "ab", "ba"])
  }
}
