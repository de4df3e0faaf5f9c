import Simulation
import Wire

/// telnet of Debian 12 and BusyBox's: connects, sends what it is given, and prints what comes back.
enum Telnet {
  static let tool = HostTool("telnet") { host throws(Interruption) in
    try run(&host, isBusybox: false)
  }
  static let busybox = HostTool("busybox/telnet") { host throws(Interruption) in
    try run(&host, isBusybox: true)
  }

  private static func run(
    _ host: inout HostSystem, isBusybox: Bool
  ) throws(Interruption) -> Int32 {
    let words = host.arguments.dropFirst().filter { !$0.hasPrefix("-") }
    guard let name = words.first else { throw host.fail("telnet: no host given") }
    guard let port = words.count > 1 ? UInt16(words[1]) : 23, port > 0 else {
      throw host.fail(
        "telnet: could not resolve \(name)/\(words[1]): Servname not supported for ai_socktype")
    }
    guard let address = try host.resolve(name) else {
      if isBusybox { throw host.fail("telnet: bad address '\(name)'") }
      throw host.fail("telnet: could not resolve \(name)/\(port): \(host.nameProblem)")
    }
    if !isBusybox { host.print("Trying \(address)...") }
    let socket = try host.socket(.tcp)
    if let reason = try host.connect(socket, address, port, timeoutMicroseconds: 127_000_000) {
      if isBusybox {
        throw host.fail("telnet: can't connect to remote host (\(address)): \(reason.text)")
      }
      throw host.fail("telnet: Unable to connect to remote host: \(reason.text)")
    }
    host.print("Connected to \(name)" + (isBusybox ? "" : ".\nEscape character is '^]'."))
    if !host.input.isEmpty {
      let text = host.input.replacing("\n", with: "\r\n")
      _ = try host.send(socket, text.bytes)
      while case .bytes(let bytes) = try host.receive(socket, timeoutMicroseconds: 2_000_000),
        !bytes.isEmpty
      {
        host.print(bytes.text, terminator: "")
      }
    }
    try host.close(socket)
    host.print("Connection closed by foreign host" + (isBusybox ? "" : "."))
    return 1
  }
}
