import ClusterAPI
import Resources
import Simulation
import Store
import Tree

extension APIServer {
  mutating func patch(_ request: Request, _ moment: Moment) throws(Status) -> Response {
    if request.patchType == .apply { return try apply(request, moment) }
    let type = types[request.kind]
    let key = ObjectKey(request.namespace, request.name)
    guard let old = read(request.kind, key) else {
      throw .notFound(type.resource, request.name)
    }
    guard case .tree(let patch) = request.body else { throw .badRequest("the request has no body") }
    if request.subresource == "scale" {
      var scale = request
      scale.body = .tree(try patched(Scale.tree(of: old), patch, request, shape: nil))
      return try updateScale(scale, moment)
    }
    let tree = try patched(
      OlderVersion.view(of: old, in: request.apiVersion).tree, patch, request, shape: type)
    var warnings: [String] = []
    let record = try decodePatched(tree, patch, old, request, &warnings)
    var response = try replace(record, request, moment)
    response.warnings = warnings
    return response
  }

  private func decodePatched(
    _ tree: Value, _ patch: Value, _ old: any Record, _ request: Request, _ warnings: inout [String]
  ) throws(Status) -> any Record {
    let type = types[request.kind]
    // A patch whose result cannot be decoded is unprocessable, not a bad request.
    func invalid(_ detail: String) -> Status {
      let reason = "Invalid value: \(goQuoted(patch.goPrinted)): \(detail)"
      var status = Status(
        422, "Invalid", "\(type.resource.qualifiedKindTitle) \"\" is invalid: patch: \(reason)")
      status.causes = [Status.Cause(reason: "FieldValueInvalid", message: reason, field: "patch")]
      return status
    }
    let tree = try inStoredVersion(tree, old: old, request, &warnings, refusal: invalid)
    let record: any Record
    do throws(DecodingFailure) { record = try type.decode(tree) } catch {
      throw invalid(error.unstructuredMessage(or: "unrecognized type: \(error.expected)"))
    }
    return try withoutUnknownFields(record, tree, request, &warnings, refusal: invalid)
  }

  /// Applies a patch of the request's type. Without a `shape`, a strategic merge patch is treated
  /// as a JSON merge patch.
  private func patched(
    _ tree: Value, _ patch: Value, _ request: Request, shape: (any KindType)?
  ) throws(Status) -> Value {
    switch request.patchType {
    case .merge: return MergePatch.applied(patch, to: tree)
    case .json:
      do throws(PatchError) { return try JSONPatch(patch).applied(to: tree) } catch {
        throw Status(
          422, "Invalid", "the server rejected our request due to an error in our request")
      }
    case .strategic:
      guard let shape else { return MergePatch.applied(patch, to: tree) }
      if shape is CustomType {
        throw Status(
          415, "UnsupportedMediaType",
          "the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json, application/apply-patch+yaml"
        )
      }
      if patch.array != nil {
        throw .badRequest(
          "json: cannot unmarshal array into Go value of type map[string]interface {}")
      }
      do throws(PatchError) {
        return try StrategicMerge.applied(patch, to: tree, shape: shape.mergeShape)
      } catch {
        throw error.lacksMergeKey
          ? Status(500, "", error.description) : .badRequest(error.description)
      }
    case .apply: return tree
    }
  }
}

extension DecodingFailure {
  /// The message of a conversion from an unstructured object, which does not name the field.
  func unstructuredMessage(or general: String) -> String {
    let detail: String = verbatim ?? general
    return detail.hasPrefix("illegal base64") ? "error decoding from json: " + detail : detail
  }
}

extension Resource {
  /// `Deployment.apps`, as messages about invalid objects name the kind.
  var qualifiedKindTitle: String { group.isEmpty ? kind : kind + "." + group }
}
