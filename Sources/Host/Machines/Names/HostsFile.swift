import Wire

/// `/etc/hosts`: an address a line, and its names.
package enum HostsFile {
  /// The IPv4 address that a text has for a name.
  package static func address(of name: String, in text: String) -> IPv4Address? {
    for line in text.split(separator: "\n") {
      let words = line.prefix { $0 != "#" }.split(whereSeparator: { $0 == " " || $0 == "\t" })
      if words.dropFirst().contains(where: { $0 == name }),
        let address = IPv4Address(parsing: String(words[0]))
      {
        return address
      }
    }
    return nil
  }
}
