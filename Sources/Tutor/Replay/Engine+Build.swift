import TranscriptFormat

extension Engine {
  /// A digest of the source files, which distinguishes two builds of the same version.
  ///
  /// It changes with every edit, so it is declared here rather than in a low-level target, whose
  /// dependents would all be rebuilt.
  package static let build: String = sourceDigest
}

extension Transcript {
  /// True if this exact build recorded every input, without a change of content. The same inputs
  /// must then give the same results.
  package var isFromThisEngine: Bool {
    guard !hasUpgrade, let provenance = start?.provenance else { return false }
    return provenance.engine == Engine.version && provenance.build == Engine.build
  }
}
