import Submissions
import Testing

@Suite struct TextDecodingTests {
  private static let encodings: [[UInt8]] = [
    Array("张\r\n".utf8), Array("\u{FEFF}张\r\n".utf8), [0xD5, 0xC5, 13, 10],
    [0x20, 0x5F, 13, 0, 10, 0], [0xFF, 0xFE, 0x20, 0x5F, 13, 0, 10, 0],
    [0x5F, 0x20, 0, 13, 0, 10], [0xFE, 0xFF, 0x5F, 0x20, 0, 13, 0, 10],
  ]

  @Test(arguments: encodings) func decodes(bytes: [UInt8]) {
    #expect(TextDecoding.decode(bytes) == "张\r\n")
  }

  @Test func rejectsInvalidText() {
    #expect(TextDecoding.decode([]) == "")
    #expect(TextDecoding.decode([0xFF, 0xFF]) == nil)
    #expect(TextDecoding.decode([0xFF, 0xFE, 0x41]) == nil)
  }
}
