import Console
import Testing

@Suite struct ControlWordTests {
  @Test(
    arguments: [
      ("提示", .hint), ("跳过。", .skip), ("下一题", .next), ("交卷！", .submit), ("Hint please", .hint),
      ("第三题", .task), ("？", .help), ("next to the kubelet", nil), ("", nil),
    ] as [(String, ControlWord?)]) func controlWords(_ line: String, _ expected: ControlWord?)
  {
    #expect(ControlWord.find(line)?.word == expected)
  }
}
