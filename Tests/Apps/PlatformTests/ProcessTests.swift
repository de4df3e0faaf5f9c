import Platform
import Testing

@Suite struct SubprocessTests {
  private func run(_ script: String) throws -> (output: String, end: Subprocess.Termination) {
    let file = try FileSystem.makeTemporaryFile()
    let end = try Subprocess(
      "/bin/sh", arguments: ["sh", "-c", script], environment: ["WORD": "节"],
      input: .open("/dev/null"), output: file
    ).wait()
    try file.seek(to: 0)
    return (String(decoding: try file.readAll(), as: UTF8.self), end)
  }

  @Test func reportsOutputAndExitCode() throws {
    let (output, end) = try run("echo $WORD; echo hidden >&2; exit 3")
    #expect(output == "节\n")
    #expect((end.exitCode, end.signal) == (3, 0))
  }

  @Test func reportsASignal() throws {
    let end = try run("kill -9 $$").end
    #expect((end.exitCode, end.signal) == (0, 9))
  }

  @Test func inheritsNoDescriptors() throws {
    let pipe = try FileDescriptor.pipe()
    let file = try FileDescriptor.open("/dev/null")
    for file in [pipe.read, pipe.write, file] {
      #expect(try run("test -e /proc/$$/fd/\(file.rawValue)").end.exitCode == 1)
    }
  }
}

@Suite struct SocketTests {
  @Test(
    arguments: [
      ("10.0.0.1", "10.0.0.1"), ("0:0::0:1", "::1"), ("10.0.1", nil), ("[::1]", nil), ("", nil),
    ] as [(String, String?)])
  func canonicalAddress(address: String, expected: String?) {
    #expect(Sockets.canonical(address: address) == expected)
  }

  @Test func aPortHasOneListener() throws {
    var port: UInt16 = 0
    let listener = try Sockets.listen(on: "127.0.0.1", port: &port)
    defer { withExtendedLifetime(listener) {} }
    #expect(port != 0)
    #expect(throws: SystemError.addressInUse) { try Sockets.listen(on: "127.0.0.1", port: &port) }
  }

  @Test func writeWaitsForAFullSocket() throws {
    let (near, far) = try Sockets.pair()
    #expect(FileDescriptor.poll([far, nil], milliseconds: 0) == [false, false])
    try DetachedThread.start {
      try? near.write(String(repeating: "x", count: 1 << 20))
      Sockets.shutdown(near.rawValue, writingOnly: true)
    }
    var lines = LineBuffer(far)
    #expect(lines.wait()?.count == 1 << 20)
  }
}
