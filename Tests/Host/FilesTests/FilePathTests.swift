import Files
import Testing

@Suite struct FilePathTests {
  @Test(arguments: [
    ("/etc/hosts", "/etc/hosts"), ("/", "/"), ("", "/home"), ("a", "/home/a"), ("/a/", "/a"),
    ("//a", "/a"), ("/a/./b", "/a/b"), ("/a/../b", "/b"), ("/a/..", "/"), ("/a/.b", "/a/.b"),
  ])
  func absolute(_ path: String, expected: String) {
    #expect(FilePath.absolute(path, in: "/home") == expected)
  }

  @Test(arguments: [
    ("/a", "/a", true), ("/a/b", "/a", true), ("/ab", "/a", false), ("/a", "/a/b", false),
    ("/b/c", "/a", false), ("/a", "/", true), ("/", "/", true), ("/数据/a", "/数据", true),
  ])
  func isWithin(_ path: String, folder: String, expected: Bool) {
    #expect(FilePath.isWithin(path, folder) == expected)
  }
}
