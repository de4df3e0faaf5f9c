import Messages

/// Packages that can be installed, but do nothing.
enum PackageLimitations {
  static let system = LimitationTable("Packages of apt and apk", in: .shell)

  static let languages = LimitationTable("Packages of pip and npm", in: .shell)

  /// The note for those of the packages that the simulated interpreters lack.
  static func limitation(installing names: [String], simulated: [String]) -> Limitation? {
    let others: [String] = names.filter { !simulated.contains($0) }
    return others.isEmpty
      ? nil : languages["other packages", shownAs: others.joined(separator: ", ")]
  }
}
