import Cluster
import Files
import Manifest
import Narration
import Snapshots
import TLS
import Tree

// Cards that show the identity and expiry of credentials. Keys and tokens are never drawn.
extension Illustrator {
  /// A certificate file, or a kubeconfig with its users.
  func credentialCards(named subject: Framing.Subject) -> [Card] {
    let place = Place(machine: subject.namespace ?? Place.workstationName)
    guard let name = subject.name, let content = text(ofFile: name, at: place) else { return [] }
    let title = String(name.split(separator: "/").last ?? "")
    var file = Card("", title, id: "File \(name)@\(place.machineName)")
    file.facts = facts(ofCertificate: content)
    let tree: Value = (try? Manifest(yamlFile: content))?.documents.first?.value ?? .null
    let users: [Value] = tree.list(at: ".users")
    file.parts = limited(users, keeping: { _ in false }) { (user: Value) -> Card in
      var card = Card(
        "user", user.text(at: ".name"), id: "User \(user.text(at: ".name")) of \(file.id)")
      card.facts = facts(ofEncodedCertificate: user["user"]?["client-certificate-data"])
      if user["user"]?["token"] != nil { card.tag(["token"]) }
      return card
    }
    return file.facts.isEmpty && users.isEmpty ? [] : [file]
  }

  func facts(ofEncodedCertificate value: Value?) -> [Card.Fact] {
    let bytes: [UInt8] = Base64.decoded(value?.string ?? "") ?? []
    return facts(ofCertificate: String(decoding: bytes, as: UTF8.self))
  }

  private func facts(ofCertificate text: String) -> [Card.Fact] {
    guard let certificate = Certificate.all(in: text)?.first else { return [] }
    let seconds: Int64 = certificate.notAfter - world.now.unixSeconds
    let days: Int64 = (seconds + 43_200) / 86_400
    let daysLeft = Card.Fact(
      label: say("days left", "剩余天数"), text: seconds < 0 ? say("expired", "已过期") : "\(days)",
      tone: seconds < 0 ? .mismatch : nil)
    let names: [Card.Fact] = certificate.subject.parts.prefix(4).map {
      Card.Fact(text: "\($0.type)=\($0.value)".oneLine.truncated(to: 48), isTag: true)
    }
    return names + [daysLeft]
  }

  /// Reads a simulated file. A relative path is resolved against the home directory.
  func text(ofFile name: String, at place: Place) -> String? {
    let path: String = FilePath.absolute(name, in: ShellSession.home)
    let file = try? world.fileView(at: place).find(path, world.files)
    return file?.node.text
  }
}
