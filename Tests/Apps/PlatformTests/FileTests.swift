import Platform
import Testing

/// Each test has a directory of its own.
@Suite final class FileTests {
  let root: String

  init() throws { root = try FileSystem.realPath(FileSystem.makeTemporaryDirectory()) }
  deinit { FileSystem.removeTree(root) }

  @discardableResult
  private func create(_ name: String, _ text: String = "") throws -> String {
    try FileDescriptor.open(root + "/" + name, [.writeOnly, .create, .exclusive]).write(text)
    return root + "/" + name
  }

  @Test func openHonorsItsOptions() throws {
    let path = try create("a", "one")
    #expect(try FileStatus(of: path).permissions == 0o600)
    #expect(throws: SystemError.fileExists) { try self.create("a") }
    try FileDescriptor.open(path, [.writeOnly, .append]).write("two")
    #expect(try FileDescriptor.open(path).readAll() == Array("onetwo".utf8))
    try FileSystem.makeSymbolicLink(root + "/link", to: "a")
    #expect(throws: SystemError.self) { try FileDescriptor.open(root + "/link", [.noFollow]) }
    _ = try FileDescriptor.open(root + "/link", [.writeOnly, .truncate])
    #expect(try FileStatus(of: path).size == 0)
  }

  @Test func statusFollowsLinksUnlessToldOtherwise() throws {
    let path = try create("a")
    let link = root + "/link"
    try FileSystem.makeSymbolicLink(link, to: "a")
    #expect(try FileStatus(of: link).identity == FileStatus(of: path).identity)
    #expect(try FileStatus(of: link).isRegular)
    #expect(try FileStatus(of: link, followingLinks: false).isSymbolicLink)
    #expect(try FileSystem.realPath(link) == path)
  }

  @Test func directoriesAreMadeWithParentsOnRequest() throws {
    let path = root + "/a//b/c/"
    #expect(throws: SystemError.notFound) { try FileSystem.makeDirectory(path, mode: 0o700) }
    try FileSystem.makeDirectory(path, mode: 0o700, withParents: true)
    #expect(try FileStatus(of: path).isDirectory)
    #expect(try FileStatus(of: root + "/a").permissions == 0o700)
    #expect(try !FileSystem.makeDirectory(path, mode: 0o700))
  }

  @Test func namesAreInByteOrder() throws {
    for name in ["节", "b", "...", "B", ".a"] { try create(name) }
    #expect(try FileSystem.names(in: root) == ["...", ".a", "B", "b", "节"])
  }

  @Test func aLockEndsWithItsDescriptor() throws {
    let path = try create("a")
    var first: FileDescriptor? = try .open(path)
    let second = try FileDescriptor.open(path)
    #expect(first?.lock() == true)
    withExtendedLifetime(first) { #expect(!second.lock()) }
    first = nil
    #expect(second.lock(waiting: true))
  }

  @Test func readAllStopsAfterItsLimit() throws {
    #expect((11...100_000).contains(try FileDescriptor.open("/dev/zero").readAll(limit: 10).count))
  }

  @Test func linesSpanReadsAndAreCutAtTheLimit() throws {
    let path = try create("a", "a\n\n" + String(repeating: "x", count: 200_000) + "\nend")
    var lines = LineBuffer(try .open(path), limit: 70_000)
    #expect((0..<5).map { _ in lines.wait()?.count } == [1, 0, 70_000, 3, nil])
    #expect(lines.error == nil)
  }

  @Test func aReadErrorEndsTheLines() throws {
    var lines = LineBuffer(try .open(root))
    #expect(lines.wait() == nil)
    #expect(lines.error?.text.english == "is a directory")
    #expect(lines.error?.text.chinese == "是一个目录")
  }
}
