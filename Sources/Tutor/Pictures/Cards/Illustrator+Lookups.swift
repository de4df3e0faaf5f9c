import Cluster
import Machines
import Narration
import Snapshots

// Draws the picture subject `CLIENT:lookup/NAME`, whose `namespace` field holds the client's name.
// A card is the box of one thing, and `chain` joins cards with arrows. The `stages` of a sent
// request record how far it got.
extension Illustrator {
  /// Returns a client and its DNS server. The lookup runs in a copy of the world.
  func lookupCards(named subject: Framing.Subject) -> [Card] {
    var copy: World = world
    guard let place = copy.place(named: subject.namespace ?? Place.workstationName).place,
      let sent = copy.trace(["getent", "hosts", subject.name ?? "example.com"], from: place)?
        .request,
      sent.stages.nameServer != nil
    else { return [] }
    var client: Card = card(at: place)
    var server: Card = nameServer(of: sent)
    guard let name = subject.name else { return Self.chain([client, server], .uses) }
    client.facts += outcome(of: sent)
    server.arrow = name.truncated(to: 48)
    if sent.stages.failure != nil { server.relation = .blocked }
    return Self.chain([client, server])
  }
}
