import Machines
import Servers
import Simulation
import TLS

/// What the code that carries connections to and from containers' servers can use.
protocol ConnectionEnvironment: ServerEnvironment, EndpointSource {
  var network: WorldNetwork? { get set }

  func address(of place: ProcessContext.Place) -> String?
  func networkNamespace(at place: ProcessContext.Place) -> NamespaceID?
  /// The delay of a container's responses, in microseconds.
  func wait(for place: ProcessContext.Place) -> Int64

  mutating func provideNames(at place: ProcessContext.Place, in space: NamespaceID)
  mutating func changeFabric(cause: EventID?, _ work: (inout Fabric) -> Void)
  mutating func serve(_ question: ServiceRequest, answers: [UpstreamResponse], cause: EventID?)
  mutating func beginRequest(of tool: Int, from place: Place, by: Int?, for: ServiceRequest?)
  mutating func endRequest(of tool: Int)
  mutating func noteServer(
    of question: ServiceRequest, at place: Place, port: UInt16, _ decision: ServerDecision?)
  @discardableResult
  mutating func schedule(
    _ body: EventPayload.Body, afterMicroseconds delay: Int64, cause: EventID?, background: Bool
  ) -> EventID
}

extension ConnectionEnvironment {
  /// Sends a response within this event, or schedules it if it has a delay.
  mutating func reply(
    _ bytes: [UInt8], to question: ServiceRequest, closes: Bool, session: SecureSession? = nil,
    afterMicroseconds delay: Int64 = 0, cause: EventID?
  ) {
    guard delay > 0 else {
      return changeFabric(cause: cause) {
        $0.reply((bytes, closes), to: question, session: session)
      }
    }
    schedule(
      .answer(question, bytes, closes: closes, session), afterMicroseconds: delay, cause: cause,
      background: false)
  }
}
