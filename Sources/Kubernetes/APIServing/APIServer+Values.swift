import ClusterAPI
import Resources

extension APIServer {
  /// The errors that `ValueRules` finds in an object.
  private func invalidValues(in record: any Record, _ type: any KindType) -> FieldErrors {
    var errors: FieldErrors = newErrors()
    if type is CustomType { return errors }
    ValueRules.validate(record.tree, of: type.structure, &errors)
    if let service = record as? Object<Service>,
      let distribution = service.tree["spec"]?["trafficDistribution"]?.string
    {
      var supported: [String] = ["PreferClose"]
      if release.has(.preferSameNode) { supported += ["PreferSameZone", "PreferSameNode"] }
      if !supported.contains(distribution) {
        errors.unsupported("spec.trafficDistribution", distribution, supported)
      }
    }
    return errors
  }

  /// The path of the first field of a stored object that breaks the `ValueRules`.
  package func firstInvalidField(of record: any Record) -> String? {
    let type: (any KindType)? = types.first { $0.resource === record.resource }
    return type.flatMap { invalidValues(in: record, $0).entries.first?.field }
  }

  /// Adds the `ValueRules` errors of a user's write. An update may keep invalid values that the
  /// object already had.
  func validateValues(
    of record: any Record, old: (any Record)?, _ request: Request, _ errors: inout FieldErrors
  ) {
    guard !request.client.isClusterComponent else { return }
    let type: any KindType = types[request.kind]
    let existing: FieldErrors = old.map { invalidValues(in: $0, type) } ?? FieldErrors()
    errors.append(invalidValues(in: record, type), except: existing)
  }
}
