import Cluster
import Console
import Containers
import Machines
import Narration
import Resources
import Tree

/// A client that requests one URL from one machine, always in a copy of the world.
package struct Customer: Sendable {
  /// How the client learns the address of the URL's host.
  enum Lookup: Sendable {
    /// From its own machine's resolver.
    case resolver
    /// From a public DNS record, which no change in the cluster affects.
    case record(String)
    /// From the cluster's DNS, so that it follows a Service which is created again.
    case service(ObjectKey)
  }

  /// With three backends, this many requests miss a broken one less than once in a hundred times.
  private static let sampleSize: Int = 12

  package let url: WebAddress
  let machine: String
  let lookup: Lookup

  /// The command with which a learner sends the same request.
  package func line(in console: Console) -> String {
    let words: String = command(in: console.world).map(shellQuoted).joined(separator: " ")
    return machine == Place.workstationName ? words : "on \(machine) " + words
  }

  package func sample(in console: Console) -> [Reply] {
    var world: World = console.world
    return send(Self.sampleSize, in: &world)
  }

  /// A single request, which is enough to rule most states out.
  package func reply(in console: Console) -> Reply? {
    var world: World = console.world
    return send(1, in: &world).first
  }

  func send(_ count: Int, in world: inout World) -> [Reply] {
    world.sample(command(in: world), count: count, from: Place(machine: machine)).map {
      Reply(request: $0.request, body: $0.output.text + $0.output.errors)
    }
  }

  private func command(in world: World) -> [String] {
    let address: String? =
      switch lookup {
      case .resolver: nil
      case .record(let address): address
      case .service(let key):
        world.api.store.get(Catalog.services, key)?.tree.text(at: ".spec.clusterIP")
      }
    let resolve: [String] = address.map { ["--resolve", "\(url.host):\(url.port):\($0)"] } ?? []
    return ["curl", url.scheme == "https" ? "-sSk" : "-sS", "-m", "3"] + resolve + [url.text]
  }
}

/// The outcome of one of a customer's requests.
package struct Reply: Sendable {
  let request: SentRequest
  /// curl's output, which is its error message if there was no response.
  let body: String

  var status: Int? { request.stages.status }
  package var isServed: Bool { request.exitStatus ?? 0 == 0 && status.map { $0 < 400 } == true }

  /// The status, or else curl's error message.
  package var summary: String { status.map { "HTTP \($0)" } ?? body.trimmed }
}
