import Getopt
import Messages
import Testing

@Suite struct FlagTableTests {
  let tables = FlagTables(
    """
    # A comment
    [*]
    --verbose | reports each step | 输出每一步
    [grep, egrep]
    -c,--count -m,--max-count=int ~--color --colors=
    -v,--verbose
    -f,--file= --files | reads a file | 读取文件
    [grep]
    "print |" "a,b=c" | pipes | POSIX 管道
    [tool *]
    --log-* *-timeout | logs | 记录日志
    --log-file | names the log | 指定日志
    [tool run]
    --log-level | sets the level | 设置级别
    """)

  @Test func wordsHaveNamesValuesAndMarks() {
    let grep = tables["grep"]
    #expect(grep["-m"]?.names == ["-m", "--max-count"])
    #expect(["-c", "-m", "--file"].map { grep[$0]?.value } == [nil, "int", ""])
    #expect(grep.flags.filter(\.isIgnored).map(\.names) == [["--color"]])
    #expect(grep["-f"]?.description == Text("It reads a file.", "它用于读取文件。"))
    #expect(grep["-c"]?.description == nil)
  }

  @Test func quotedNamesAreTakenAsTheyAre() {
    #expect(tables["grep"]["print |"]?.description == Text("It pipes.", "它用于 POSIX 管道。"))
    #expect(tables["grep"]["a,b=c"]?.names == ["a,b=c"])
  }

  @Test func headingsAddToEachCommand() {
    #expect(tables.all.map(\.command) == ["*", "grep", "egrep", "tool *", "tool run"])
    #expect(tables["egrep"].flags.count == 7 && tables["grep"].flags.count == 9)
    #expect(tables["sed"].flags.isEmpty)
    #expect(tables.commands(of: "tool") == ["run"])
  }

  @Test(arguments: [
    ("--cou", ["--count"]), ("--color", ["--color"]), ("--fi", ["--file", "--files"]), ("--x", []),
  ])
  func abbreviations(prefix: String, names: [String]) {
    #expect(tables["grep"].completions(of: prefix) == names)
  }

  @Test(arguments: [
    ("grep --file=a", "It reads a file."), ("grep -f a b", "It reads a file."),
    ("grep print |", "It pipes."), ("grep -v", "It reports each step."),
    ("tool run --log-level", "It sets the level."), ("tool stop --log-level", "It logs."),
    ("tool run --log-file", "It names the log."), ("tool --read-timeout", "It logs."),
    ("grep --verb", "It reports each step."), ("grep -c", nil), ("grep --log-level", nil),
    ("", nil),
  ])
  func subjects(subject: String, description: String?) {
    #expect(tables.description(of: subject)?.english == description)
  }

  @Test func patternsDoNotMakeNamesReal() {
    #expect(!tables["tool *"].contains("--log-level"))
  }

  @Test func rowsGroupNamesByDescription() {
    let rows = tables["grep"].rows(instead: .none) { $0 == "-f" ? nil : $0 }
    #expect(rows.map(\.names) == [["--file", "--files"], ["print |", "a,b=c"]])
  }

  @Test func embeddedTablesAreWellFormed() {
    let files: [FlagTables] = [
      .clients, .controlPlane, .docker, .linux, .network, .networkKeywords, .servers, .settings,
      .shell,
    ]
    #expect(files.allSatisfy { !$0.all.isEmpty })
    for table in files.flatMap(\.all) {
      let names = table.flags.flatMap(\.names)
      let repeated = names.filter { name in names.count { $0 == name } > 1 }
      #expect(!names.isEmpty && repeated.isEmpty, "\(table.command): \(repeated)")
      // A line that lacks a language would turn its description into names.
      #expect(!names.contains("|"), "\(table.command)")
      for text in table.flags.compactMap(\.description) {
        #expect(text.english.allSatisfy(\.isASCII) || text.english.contains("…"), "\(text)")
        #expect(text.chinese.count { !$0.isASCII } > 4, "\(text)")
      }
    }
  }
}
