import Platform
import Testing

@Suite struct TextEncodingTests {
  private func decoded(_ bytes: [UInt8], _ name: String? = nil, allowsCutEnd: Bool = false)
    -> String
  {
    let encoding = TextEncoding(of: bytes, declared: name.flatMap(TextEncoding.init(named:)))
    do { return try encoding.decode(bytes, allowsCutEnd: allowsCutEnd) } catch {
      return "line \(error.line)"
    }
  }

  @Test(arguments: [nil, "windows-1252", "gb18030"]) func utf8AndAMarkNeedNoName(name: String?) {
    #expect(decoded(Array("张\r\n".utf8), name) == "张\r\n")
    #expect(decoded(Array("\u{FEFF}张".utf8), name) == "张")
    #expect(decoded([0xFF, 0xFE, 0x20, 0x5F], name) == "张")
    #expect(decoded([0xFE, 0xFF, 0x5F, 0x20], name) == "张")
    #expect(decoded([], name) == "")
  }

  @Test func anyOtherEncodingIsNamed() {
    #expect(decoded([0x61, 10, 0xD5, 0xC5]) == "line 2")
    #expect(decoded([0xD5, 0xC5], "gbk") == "张")
    #expect(decoded([0xD5, 0xC5], "windows-1252") == "ÕÅ")
    #expect(decoded([0x61, 0, 10, 0]) == "line 1")
    #expect(decoded([0x61, 0, 10, 0], "utf-16") == "a\n")
    #expect(decoded([10, 10, 0xFF, 0xFF], "gb18030") == "line 3")
    #expect(TextEncoding(named: "utf-8//IGNORE") == nil)
  }

  @Test func onlyATranscriptMayEndInsideACharacter() {
    #expect(decoded([0x61, 0xE5, 0xBC]) == "line 1")
    #expect(decoded([0x61, 0xE5, 0xBC], allowsCutEnd: true) == "a")
    #expect(decoded([0xFF, 0xFE, 0x61, 0, 0x20], allowsCutEnd: true) == "a")
    #expect(decoded([0x61, 0xE5, 0, 0], allowsCutEnd: true) == "a")
    #expect(decoded([0xE5, 0xBC, 0x61], allowsCutEnd: true) == "line 1")
  }
}
