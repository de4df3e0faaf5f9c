import Tree

extension Sprig {
  static let versions: [Function] = [
    Function("semver", [.string]) { (call, _) throws(Failure) in
      let version: SemanticVersion = try parsedVersion(call.string(0))
      return [
        "Major": .int(Int64(clamping: version.major)),
        "Minor": .int(Int64(clamping: version.minor)),
        "Patch": .int(Int64(clamping: version.patch)),
        "Prerelease": .string(version.prerelease), "Metadata": .string(version.metadata),
        "Original": .string(version.original), "String": .string(version.description),
      ]
    },
    Function("semverCompare", [.string, .string]) { (call, _) throws(Failure) in
      guard let constraint = VersionConstraint(call.string(0)) else {
        throw .failed(VersionConstraint.invalidMessage(call.string(0)))
      }
      return .bool(constraint.allows(try parsedVersion(call.string(1))))
    },
  ]

  private static func parsedVersion(_ text: String) throws(Failure) -> SemanticVersion {
    guard let parsed = SemanticVersion(text) else {
      throw .failed(SemanticVersion.invalidMessage)
    }
    return parsed
  }
}
