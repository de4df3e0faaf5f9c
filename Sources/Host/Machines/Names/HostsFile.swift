import Wire

/// Parses `/etc/hosts`, in which each line has an address followed by its names.
package enum HostsFile {
  /// The first IPv4 address that the file lists for a name.
  package static func address(of name: String, in text: String) -> IPv4Address? {
    entries(in: text).first { $0.name == name }?.address
  }

  /// Every name that has an IPv4 address, in order.
  package static func entries(in text: String) -> [(name: String, address: IPv4Address)] {
    text.split(whereSeparator: \.isNewline).flatMap { line -> [(String, IPv4Address)] in
      let words = line.prefix { $0 != "#" }.split(whereSeparator: { $0 == " " || $0 == "\t" })
      guard let address = words.first.flatMap({ IPv4Address(parsing: $0) }) else { return [] }
      return words.dropFirst().map { (String($0), address) }
    }
  }
}
