import Machines
import Servers
import Simulation
import TLS

/// The state and operations that `ConnectionHandler`, `DirectConnection` and `CoreDNSHandler` need.
protocol ConnectionEnvironment: ServerEnvironment, EndpointSource {
  var network: WorldNetwork? { get set }

  func address(of place: ProcessContext.Place) -> String?
  func networkNamespace(at place: ProcessContext.Place) -> NamespaceID?
  /// The delay of a container's responses, in microseconds.
  func responseDelay(for place: ProcessContext.Place) -> Int64

  mutating func provideNames(at place: ProcessContext.Place, in namespace: NamespaceID)
  mutating func changeFabric(cause: EventID?, _ work: (inout Fabric) -> Void)
  mutating func serve(_ incoming: ServiceRequest, answers: [UpstreamResponse], cause: EventID?)
  mutating func beginRequest(of tool: Int, from place: Place, by: Int?, for: ServiceRequest?)
  mutating func endRequest(of tool: Int)
  mutating func noteServer(
    of incoming: ServiceRequest, at place: Place, port: UInt16, _ decision: ServerDecision?)
  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
}

extension ConnectionEnvironment {
  /// Sends a response within this event, or schedules it if it has a delay.
  mutating func reply(
    _ bytes: [UInt8], to incoming: ServiceRequest, closes: Bool, session: SecureSession? = nil,
    afterMicroseconds delay: Int64 = 0, cause: EventID?
  ) {
    guard delay > 0 else {
      return changeFabric(cause: cause) {
        $0.reply((bytes, closes), to: incoming, session: session)
      }
    }
    schedule(
      .answer(incoming, bytes, closes: closes, session), afterMicroseconds: delay, cause: cause,
      background: false)
  }
}
