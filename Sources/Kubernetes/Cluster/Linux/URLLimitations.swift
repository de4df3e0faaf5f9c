import Machines
import Messages
import Sites
import Wire

/// Notes for internet URLs that the simulation has no copy of.
package enum URLLimitations {
  package static let tables: [LimitationTable] = [addresses]

  private static let addresses = LimitationTable("Internet addresses", in: .networkTools)

  /// The note for a URL that could not be fetched; nil if its host cannot be on the internet. The scheme is optional.
  package static func limitation(for url: String) -> Limitation? {
    guard OutsideHosts.isPublic(URLParts(url).host) else { return nil }
    return note(for: url)
  }

  /// True for a note about a URL or an internet host.
  package static func isAboutDownload(_ limitation: Limitation) -> Bool {
    [addresses["any other URL"], NetworkToolLimitations.internet["HOST"]].contains {
      $0?.real == limitation.real
    }
  }

  package static func note(for url: String) -> Limitation? {
    guard let note = addresses["any other URL", shownAs: url] else { return nil }
    let address = URLParts(url)
    guard let newest = Sites.newestManifest(host: address.host[...], path: address.path[...]) else {
      return note
    }
    return Limitation(
      note.subject, real: note.real,
      instead: Text("Use a simulated release: \(newest)", "请改用已模拟的版本：\(newest)"))
  }
}
