import Testing
import TranscriptFormat

@Suite struct ProvenanceTests {
  @Test(arguments: [
    ("", false),
    ("0.8.0", false),
    ("0.8.10", false),
    ("0.9.0", true),
    ("0.10.0", true),
    ("1.0.0", true),
  ])
  func versionsAreComparedByTheirNumbers(version: String, recordsCutoffs: Bool) {
    var provenance = Provenance()
    provenance.engine = version
    #expect(provenance.recordsCutoffs == recordsCutoffs)
  }
}
