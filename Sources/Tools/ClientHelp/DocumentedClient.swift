/// A client whose help pages also list flags or operands that its code declares.
package protocol DocumentedClient {
  /// - Parameter path: the subcommands, without the program's name.
  func helpPage(_ path: [String]) -> HelpPage
}
