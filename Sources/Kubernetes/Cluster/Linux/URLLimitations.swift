import Machines
import Resources

/// Addresses on the internet that the model has no copy of.
package enum URLLimitations {
  package static let tables: [LimitationTable] = [addresses]

  private static let addresses = LimitationTable(
    "Internet addresses", prefix: Text("the address ", "地址 "),
    [
      LimitationTable.Row(
        ["any other URL"],
        real: Text(
          "It may well exist, but the simulator has no internet access, only copies of some documentation examples and add-ons.",
          "它很可能真实存在，但模拟器不联网，只内置了部分文档示例和插件。"),
        instead: Text(
          "Download it outside kubestep into the directory that you started in, and use the local copy.",
          "请在 kubestep 之外把它下载到启动目录，再使用本地副本。"))
    ])

  /// The note for a URL that could not be fetched; nil if its host cannot be on the internet. The scheme is optional.
  package static func limitation(for url: String) -> Limitation? {
    guard OutsideHosts.isPublic(parts(of: url).host) else { return nil }
    return note(for: url)
  }

  package static func note(for url: String) -> Limitation? {
    addresses["any other URL", shownAs: url]
  }

  /// The host of a URL, without user and port, and what follows it.
  package static func parts(of url: String) -> (host: Substring, path: Substring) {
    let rest: Substring = url.firstRange(of: "://").map { url[$0.upperBound...] } ?? url[...]
    let authority: Substring = rest.prefix { $0 != "/" }
    let host: Substring = (authority.split(separator: "@").last ?? "").prefix { $0 != ":" }
    return (host, rest.dropFirst(authority.count))
  }
}
