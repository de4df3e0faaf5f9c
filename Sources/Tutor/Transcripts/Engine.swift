/// The identity of this program, as transcripts record it.
package enum Engine {
  package static let version: String = "0.9.0"
  /// A digest of the source files, which tells apart two builds with the same version.
  package static let build: String = sourceDigest
}
