import Submissions
import Testing

@Suite struct SubmissionReaderTests {
  @Test func recognizesTranscriptsByContent() throws {
    let fixture = try Fixture(
      #"""
      for encoding in ['gbk', 'utf-16', 'utf-8-sig']:
          write(encoding, CAST.decode().encode(encoding))
      write('crlf', CAST.replace(b'\n', b'\r\n'))
      write('damaged', CAST[9:])
      write('Z.CAST', b'x')
      """#, encoding: "gb18030")
    let expected: [String] = [
      "Z.CAST differs",
      "crlf differs",
      "damaged differs",
      "gbk",
      "utf-16",
      "utf-8-sig",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func namesSkippedFiles() throws {
    let fixture = try Fixture(
      """
      write('._a.cast', b'x')
      write('a.docx', pack({'word/document.xml': '', '[Content_Types].xml': ''}))
      write('a.json', b'{"version":3}')
      write('a.tgz', gzip.compress(CAST))
      write('a.zip', pack({}))
      write('b.zip', pack({'__MACOSX/a.cast': CAST}))
      """)
    let expected: [String] = [
      "._a.cast skipped: macOS metadata",
      "a.docx skipped: an Office document, not a transcript",
      "a.json skipped: not a transcript",
      "a.tgz skipped: gzip archives are not supported; unpack it first",
      "a.zip skipped: empty zip",
      "b.zip/__MACOSX/a.cast skipped: macOS metadata",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func neverSkipsArguments() throws {
    let fixture = try Fixture(
      """
      write('notes', b'hello')
      """)
    let expected: [String] = [
      "x unreadable: no such file or directory",
      "notes differs",
    ]
    #expect(fixture.summary(["x", "notes"]) == expected)
  }

  @Test func survivesLinksAndSpecialFiles() throws {
    let fixture = try Fixture(
      """
      write('a/b', CAST)
      os.symlink('..', 'a/up')
      os.mkfifo('fifo.cast')
      os.symlink('a/b', 'link')
      os.symlink('self', 'self')
      """)
    let expected: [String] = [
      "a/b",
      "a/up skipped: a link to a folder already visited",
      "fifo.cast skipped: not a regular file",
      "link",
      "self unreadable: too many levels of symbolic links",
    ]
    #expect(fixture.summary() == expected)
  }

  private static let names = #"""
    info = zipfile.ZipInfo('x')
    info.extra = struct.pack('<HHBI', 0x7075, 8, 1, zlib.crc32(b'x')) + '王'.encode()
    write('mac', pack({'AAAAAA': CAST, info: CAST}).replace(b'AAAAAA', '李娜'.encode()))
    data = pack({'张伟': CAST, 'AAAA': CAST, 'BBBB\\a': CAST})
    write('z', data.replace(b'AAAA', '郑伟'.encode('gbk')).replace(b'BBBB', '王錦'.encode('gbk')))
    write('张三'.encode('gbk'), CAST)
    write('Conceição', CAST)
    """#

  @Test func decodesNamesInTheDeclaredEncoding() throws {
    let fixture = try Fixture(Self.names, encoding: "gb18030")
    #expect(fixture.summary() == ["Conceição", "mac/李娜", "mac/王", "z/张伟", "z/郑伟", "z/王錦/a", "张三"])
    #expect(fixture.submissions().allSatisfy { $0.warning == nil })
  }

  @Test func aNameThatDoesNotDecodeGetsAWarningAndIsRead() throws {
    let found = try Fixture(Self.names).submissions().filter { $0.warning != nil }
    #expect(found.map(\.pathInCollection) == ["z/%CD%F5%E5/a", "%D5%C5%C8%FD"])
    #expect(found.allSatisfy { $0.content == .transcript(Array(Fixture.transcript.utf8)) })
  }

  /// With these limits, Python moves the sizes and offsets to the ZIP64 fields.
  @Test(arguments: ["ZIP_STORED", "ZIP_DEFLATED"])
  func readsZIP64(method: String) throws {
    let fixture = try Fixture(
      """
      zipfile.ZIP64_LIMIT, zipfile.ZIP_FILECOUNT_LIMIT = 2, 1
      inner = pack({'a': CAST, 'b': CAST}, zipfile.\(method))
      write('z', pack({'x/': '', 'inner': inner, 'c': CAST}, zipfile.\(method)))
      """)
    #expect(fixture.summary() == ["z/inner/a", "z/inner/b", "z/c"])
  }

  @Test func noDamageToAZipChangesATranscriptSilently() throws {
    let fixture = try Fixture(
      """
      zipfile.ZIP64_LIMIT = zipfile.ZIP_FILECOUNT_LIMIT = 1
      data = pack({'a': CAST, 'b': CAST})
      for n in range(4, len(data)):
          write(f'cut{n}', data[:n])
          for fill in (0, 255):
              write(f'byte{n}-{fill}', data[:n] + bytes([fill]) + data[n + 1:])
              write(f'word{n}-{fill}', data[:n] + bytes([fill] * 8) + data[n + 8:])
      """)
    let lines = fixture.summary()
    #expect(!lines.contains { $0.hasSuffix("differs") })
    #expect(lines.contains { $0.hasSuffix("/b") } && lines.contains { $0.hasSuffix("incomplete") })
  }

  @Test func continuesAfterDamagedZips() throws {
    let fixture = try Fixture(
      #"""
      data = pack({'a': CAST, 'b': CAST}, zipfile.ZIP_STORED)
      write('bzip', pack({'a': CAST}, zipfile.ZIP_BZIP2))
      packed = bytearray(pack({'a': CAST, 'b': CAST}))
      packed[31] = 7
      write('deflate', packed)
      write('crc', data.replace(b'cols', b'colz', 1))
      write('cut', pack({'a': data[:-30], 'b': CAST}))
      locked = bytearray(data)
      locked[data.index(b'PK\x01\x02') + 8] |= 1
      locked[6] |= 1
      write('locked', locked)
      """#)
    let expected: [String] = [
      "bzip/a",
      "crc/a unreadable: the zip entry is corrupt",
      "crc/b",
      "cut/a unreadable: the zip is corrupt or incomplete",
      "cut/b",
      "deflate/a unreadable: the zip entry is corrupt",
      "deflate/b",
      "locked/a unreadable: the zip entry is encrypted; unpack it first",
      "locked/b",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func dropsACharacterThatWasCutOff() throws {
    let content = try Fixture("write('a', CAST[:-5])").submissions().first?.content
    #expect(content == .transcript(Array(Fixture.transcript.dropLast(4).utf8)))
  }

  @Test func joinsPathsToTheArgument() throws {
    let fixture = try Fixture("write('d/c.zip', pack({'x/': '', 'x/a': CAST}))")
    let found = fixture.submissions(["d", "d/", "d/c.zip"])
    #expect(found.allSatisfy { $0.path == "\(fixture.root)/d/c.zip/x/a" })
    #expect(found.map(\.pathInCollection) == ["c.zip/x/a", "c.zip/x/a", "x/a"])
  }
}
