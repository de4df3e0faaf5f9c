/// The identity of this program, as transcripts record it.
package enum Engine {
  package static let version: String = "0.10.0"
}
