/// The program of the hello-world image, which prints a greeting and exits.
struct HelloWorld: Server {
  init(_ host: inout ServerHost) throws(ServerHalt) {
    host.print(EmbeddedFiles["hello-world.txt"])
    throw .exit(0)
  }

  mutating func answer(
    _ request: ServerRequest, _ host: inout ServerHost
  ) throws(ServerHalt) -> ServerAnswer { .bytes([], closes: true) }
}
