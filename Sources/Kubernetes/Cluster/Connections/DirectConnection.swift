import Machines
import Messages
import Servers
import TLS
import Wire

/// Requests between servers that are made as direct calls, without frames or simulated time.
enum DirectConnection {
  /// Two servers may proxy to each other forever.
  private static let depthLimit = Limit(8, "proxies in a row", "层连续的代理")

  typealias Observer = (ProcessContext.Place, _ port: UInt16, ServerDecision) -> Void

  /// Performs a server's DNS lookup or upstream request. `depth` counts the proxies so far.
  static func answer(
    _ request: UpstreamRequest, from place: ProcessContext.Place, depth: Int,
    _ env: inout some ConnectionEnvironment, decided: Observer = { _, _, _ in }
  ) -> UpstreamResponse {
    switch request {
    case .name(let name): return .addresses(EndpointResolver.addresses(of: name, from: place, env))
    case .connection(let host, let port, let bytes, let isSecure):
      guard let address = EndpointResolver.addresses(of: host, from: place, env).first else {
        return .unknownName
      }
      let answer = roundTrip(
        address, port, bytes, from: place, isSecure: isSecure, depth: depth, &env, decided: decided)
      guard let answer else { return .refused }
      return .bytes(answer)
    }
  }

  /// Sends bytes to an address and returns the response; nil if nothing listens there.
  static func roundTrip(
    _ address: String, _ port: UInt16, _ bytes: [UInt8], from place: ProcessContext.Place,
    peer: String? = nil, isSecure: Bool = false, depth: Int,
    _ env: inout some ConnectionEnvironment, decided: Observer = { _, _, _ in }
  ) -> [UInt8]? {
    guard depth < depthLimit.count else {
      ContainerLogging.appendLog([.init(exceeding: depthLimit)], at: place, &env)
      return nil
    }
    guard let target = EndpointResolver.listener(on: address, port, from: place, env) else {
      return nil
    }
    let request = ServerRequest(
      port: target.port, peer: peer ?? env.address(of: place) ?? "127.0.0.1", bytes: bytes,
      session: isSecure ? .ofMessages : nil)
    var answers: [UpstreamResponse] = []
    while true {
      let outcome: ServerOutcome = ServerRunner.ask(
        target.place, request, answers: answers, cause: nil, &env
      ) { decided(target.place, target.port, $0) }
      switch outcome {
      case .answered(.bytes(let bytes, _)): return bytes
      case .answered(.incomplete): return []
      case .refused: return nil
      case .waits(let upstream):
        guard answers.count < ServerHost.requestLimit.count else {
          ContainerLogging.appendLog(
            [.init(exceeding: ServerHost.requestLimit)], at: target.place, &env)
          return []
        }
        answers.append(answer(upstream, from: target.place, depth: depth + 1, &env))
      }
    }
  }
}
