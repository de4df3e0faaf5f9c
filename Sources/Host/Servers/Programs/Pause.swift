/// The program of the pause image, which only waits for a signal.
struct Pause: Server {
  var memory: Int64 { 1 << 19 }

  init(_ host: inout ServerHost) throws(ServerHalt) {}

  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer { .bytes([], closes: true) }

  mutating func receive(signal: String, _ host: inout ServerHost) throws(ServerHalt) {
    guard ["TERM", "INT"].contains(signal) else { return }
    let name = signal == "TERM" ? "Terminated" : "Interrupt"
    host.print("Shutting down, got signal: \(name)", isError: true)
    throw .exit(0)
  }
}
