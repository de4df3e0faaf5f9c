import Testing

@Suite struct SubmissionLimitsTests {
  @Test func limitsTranscriptSize() throws {
    let fixture = try Fixture(
      """
      write('z', pack({'a': CAST + bytes(64 << 20), 'b': CAST}))
      """)
    let expected: [String] = [
      "z/a unreadable: exceeds the transcript size limit of 64 MiB",
      "z/b",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func limitsNesting() throws {
    let fixture = try Fixture(
      """
      write('1', pack({'2': pack({'3': pack({'4': pack({'a': CAST}), 'b': CAST})})}))
      """)
    let expected: [String] = [
      "1/2/3/4 unreadable: exceeds the zip nesting limit of 3",
      "1/2/3/b",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func limitsEntries() throws {
    let fixture = try Fixture(
      """
      write('1', pack({'2': pack({'3': pack({f'{n}/': '' for n in range(2501)}), 'b': CAST})}))
      """)
    let expected: [String] = [
      "1/2/3 unreadable: not read in full: the limit of 2500 zip entries was exceeded",
      "1/2/b",
    ]
    #expect(fixture.summary() == expected)
  }

  @Test func limitsFolderDepth() throws {
    let lines = try Fixture(
      "write('d/' * 33 + 'a', CAST); write('z', pack({'d/' * 33 + 'a': CAST}))"
    ).summary()
    #expect(lines.map { $0.hasSuffix("folder depth limit of 32") } == [true, true])
  }

  @Test func oneStudentCannotExhaustTheArchive() throws {
    let fixture = try Fixture(
      """
      bomb = pack({'a': CAST + bytes(64 << 20)})
      files = {f'A_1_assignsubmission_file/{n}': bomb for n in range(300)}
      write('z', pack({**files, 'B_2_assignsubmission_file/a': CAST}))
      """)
    let lines = fixture.summary()
    #expect(lines.contains { $0.hasSuffix("512 MiB of unpacked data was exceeded") })
    #expect(lines.last == "z/B_2_assignsubmission_file/a")
  }
}
