import Resources
import Tree

extension Evidence {
  /// One line of an object's YAML, with the value quoted as kubectl prints it.
  public static func line(_ key: String, _ value: String, of record: any Record) -> Evidence {
    let line: Value = [key: .string(value)]
    return yaml(record, shows: line.yaml().trimmed)
  }

  /// Shows the tolerations of a pod or workload that does not tolerate a taint: one with a similar
  /// key, or else the absence of the key.
  public static func tolerations(of spec: PodSpec, in record: any Record, for taint: Taint)
    -> Evidence
  {
    let similar: Toleration? = spec.tolerations.first { $0.key.contains(taint.key) }
    let evidence: Evidence = kubectl(
      "get \(record.resource.cliName) \(record.name) -o jsonpath='{..tolerations}'",
      in: record.namespace, shows: similar?.key ?? "")
    return similar == nil ? evidence.lacking("\"key\":" + quoted(taint.key)) : evidence
  }
}
