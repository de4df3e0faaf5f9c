import ClusterAPI
import Resources
import Tree

extension APIServer {
  /// Removes the fields that the object's kind does not have. The request's `fieldValidation`
  /// decides whether they cause an error, a warning or neither. `refusal` turns a message into the
  /// error to throw.
  func withoutUnknownFields(
    _ record: any Record, _ tree: Value, _ request: Request, _ warnings: inout [String],
    refusal: (String) -> Status
  ) throws(Status) -> any Record {
    // Components write only known fields, so skip the check for them.
    guard !request.client.isClusterComponent || request.fieldValidation == .strict,
      case .object(var members) = tree
    else {
      return record
    }
    let type = types[request.kind]
    let shape = Shape.structure { type.structure }
    // A kind's structure does not list the three fields that every object has.
    members["apiVersion"] = nil
    members["kind"] = nil
    let metadata = members.take("metadata") ?? .emptyObject
    let paths =
      shape.unknownFields(in: .object(members), minor: release.minor)
      + Metadata.shape.unknownFields(in: metadata, at: "metadata")
    if paths.isEmpty { return record }
    try report(unknown: paths, request, &warnings, refusal)
    var known = shape.pruned(.object(members), minor: release.minor)
    known["metadata"] = Metadata.shape.pruned(metadata, minor: release.minor)
    return (try? type.decode(known)) ?? record
  }

  /// Converts an object of an older version, after checking its fields against that version.
  func inStoredVersion(
    _ tree: Value, old: (any Record)?, _ request: Request, _ warnings: inout [String],
    refusal: (String) -> Status
  ) throws(Status) -> Value {
    let version = tree["apiVersion"]?.string ?? ""
    let kind = tree["kind"]?.string ?? ""
    guard let shape = OlderVersion.structure(version, of: kind)?["spec"]?.shape,
      let spec = tree["spec"]
    else { return tree }
    if let target = spec[OlderVersion.cpuTargetField], target.int == nil, !target.isNull {
      var failure = DecodingFailure(found: target, expected: .int32)
      failure.owner = kind + "Spec"
      failure.path = ["spec", OlderVersion.cpuTargetField]
      throw refusal(failure.message)
    }
    try report(unknown: shape.unknownFields(in: spec, at: "spec"), request, &warnings, refusal)
    var known: Value = tree
    known["spec"] = shape.pruned(spec, minor: release.minor)
    return OlderVersion.converted(known, keeping: old?.tree)
  }

  private func report(
    unknown paths: [String], _ request: Request, _ warnings: inout [String],
    _ refusal: (String) -> Status
  ) throws(Status) {
    if paths.isEmpty { return }
    let messages = paths.sortedByBytes().map { "unknown field \(quoted($0))" }
    switch request.fieldValidation {
    case .strict: throw refusal("strict decoding error: " + messages.joined(separator: ", "))
    case .warn: warnings += messages
    case .ignore: break
    }
  }
}
