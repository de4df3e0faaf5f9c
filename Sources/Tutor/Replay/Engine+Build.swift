import TranscriptFormat

extension Engine {
  /// A digest of the source files, which tells apart two builds with the same version.
  ///
  /// It changes with every edit, so it stays out of the targets that others build on.
  package static let build: String = sourceDigest
}

extension Transcript {
  /// True when this build recorded every input, all on the same content. Equal inputs must then give equal results.
  package var isFromThisEngine: Bool {
    guard !hasUpgrade, let provenance = start?.provenance else { return false }
    return provenance.engine == Engine.version && provenance.build == Engine.build
  }
}
