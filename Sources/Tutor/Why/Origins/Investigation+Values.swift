import Cluster
import Helm
import Resources

// Traces fields and values to a Helm chart, for `why`. `run(of:)` returns the record of how a
// release was rendered, whose `refusals` are the objects that the API server rejected.
// `TracedChart` repeats that rendering and tracks where each output came from.
extension Investigation {
  /// The Helm value or template line behind a field; nil unless a release rendered the object.
  func helmOrigin(ofField path: String, in record: any Record) -> Origin? {
    guard let run = release(owning: record).flatMap(run(of:)), run.refusals.isEmpty
    else { return nil }
    return TracedChart(run).origin(ofField: path, kind: record.resource.kind, name: record.name)
  }

  /// Returns the origin of a Helm value in a release's latest revision.
  func origin(ofValue path: String, inRelease key: ObjectKey) -> Origin? {
    run(of: key)?.origin(ofValue: path)
  }
}
