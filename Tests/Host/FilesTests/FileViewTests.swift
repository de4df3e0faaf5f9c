import Synchronization
import Testing

@testable import Files

struct FileViewTests {
  private let view: FileView = {
    var root = Mount("/", source: "overlay", type: "overlay")
    root.disk = "own"
    root.layers = [
      FileTree([
        ("/tmp", .sharedFolder), ("/etc/motd", FileNode(.text("hello\n"))),
        ("/srv/www/index.html", FileNode(.text("image\n"))), ("/var/run", FileNode(.link("/run"))),
        ("/run", .folder), ("/loop", FileNode(.link("loop"))),
      ])
    ]
    var volume = Mount("/srv/www", source: "/dev/sda1", type: "ext4")
    volume.disk = "volume"
    volume.root = FileNode(.folder, group: 2000, mode: 0o2775)
    return FileView([root, volume])
  }()

  @Test func onlyItsTextOrSizeGeneratesAFile() throws(FileProblem) {
    let calls = Mutex(0)
    let file = FileNode {
      calls.withLock { $0 += 1 }
      return "signed"
    }
    var root = Mount("/", source: "/dev/sda1", type: "ext4")
    root.disk = "own"
    root.layers = [FileTree([("/pki/ca.crt", file)])]
    let view = FileView([root])
    #expect(try view.list("/pki", Disks()) == ["ca.crt"])
    #expect(try view.find("/pki/ca.crt", Disks()).node.isFile)
    _ = try view.remove("/pki/ca.crt", Disks(), as: .root)
    #expect(calls.withLock { $0 } == 0)
    #expect(file.size == 6 && file == FileNode(.text("signed")))
    #expect(calls.withLock { $0 } == 1)
  }

  @Test func aVolumeHidesTheImage() throws(FileProblem) {
    #expect(try view.list("/srv/www", Disks()).isEmpty)
    #expect(throws: FileProblem.missing) { try view.find("/srv/www/index.html", Disks()) }
    #expect(try view.list("/", Disks()) == ["etc", "loop", "run", "srv", "tmp", "var"])
  }

  @Test func whatIsWrittenBelongsToItsWriterAndTheFoldersGroup() throws(FileProblem) {
    let who = FileUser(user: 1000, group: 3000, groups: [2000])
    var files = ProgramFiles(view, Disks(), user: who, time: 5)
    try files.write("/srv/www/a", "1")
    let node = try view.find("/srv/www/a", files.disks).node
    #expect(node == FileNode(.text("1"), user: 1000, group: 2000, mode: 0o644, changed: 5))
    #expect(throws: FileProblem.denied) { try files.write("/etc/a", "1") }
    #expect(throws: FileProblem.denied) { try files.write("/etc/motd", "1") }
    try files.write("/tmp/a", "1")
    try files.remove("/tmp/a")
    #expect(throws: FileProblem.missing) { try files.read("/tmp/a") }
  }

  @Test func linksAreFollowed() throws(FileProblem) {
    var files = ProgramFiles(view, Disks(), user: .root, time: 0)
    try files.write("/var/run/nginx.pid", "1\n")
    #expect(try files.read("/run/nginx.pid") == "1\n")
    #expect(throws: FileProblem.loop) { try files.read("/loop") }
    #expect(throws: FileProblem.loop) { try files.write("/loop", "") }
  }

  @Test func whatIsRemovedStaysAwayAndComesAnew() throws(FileProblem) {
    var files = ProgramFiles(view, Disks(), user: .root, time: 0)
    try files.remove("/etc/motd")
    #expect(try files.names(in: "/etc").isEmpty)
    try files.write("/etc/motd", "new\n")
    #expect(try files.read("/etc/motd") == "new\n")
  }
}
