import Simulation
import Tree
import Wire

/// getent of glibc: `hosts`, `ahosts` and `ahostsv4`, by files and then DNS.
enum Getent {
  static let tool = HostTool("getent") { host throws(Interruption) in
    let words = Array(host.arguments.dropFirst())
    guard let database = words.first else {
      throw host.fail(
        "Usage: getent [OPTION...] database [key ...]\nGet entries from administrative database.",
        status: 1)
    }
    try host.exitIfUnsupported(database, of: "getent")
    guard ["hosts", "ahosts", "ahostsv4"].contains(database) else {
      throw host.fail("Unknown database: \(database)", status: 1)
    }
    var status: Int32 = 0
    for name in words.dropFirst() {
      guard let (canonicalName, addresses) = try find(name, &host) else {
        status = 2
        continue
      }
      for address in addresses {
        if database == "hosts" {
          host.print(address.description.rightPadded(to: 15) + " " + canonicalName)
        } else {
          host.print(
            address.description.rightPadded(to: 15) + " STREAM "
              + (address == addresses[0] ? canonicalName : ""))
          host.print(address.description.rightPadded(to: 15) + " DGRAM  ")
          host.print(address.description.rightPadded(to: 15) + " RAW    ")
        }
      }
    }
    return status
  }

  private static func find(
    _ name: String, _ host: inout HostSystem
  ) throws(Interruption) -> (name: String, addresses: [IPv4Address])? {
    if let address = IPv4Address(parsing: name) {
      guard let answer = try host.lookUp(address.reverseName + ".", [DNS.pointer]),
        case .pointer(let canonicalName)? = answer.answers.first?.data
      else { return nil }
      return (canonicalName, [address])
    }
    if let listed = try host.listedAddress(name) { return (name, [listed]) }
    guard let answer = try host.lookUp(name, [DNS.address, DNS.address6]),
      !answer.addresses.isEmpty
    else { return nil }
    return (answer.answers.last?.name ?? answer.name, answer.addresses)
  }
}

extension IPv4Address {
  /// The name to query in a reverse DNS lookup.
  package var reverseName: String {
    "\(self)".split(separator: ".").reversed().joined(separator: ".") + ".in-addr.arpa"
  }
}
