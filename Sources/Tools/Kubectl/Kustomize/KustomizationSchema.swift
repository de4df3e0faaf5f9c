import Cluster
import Tree

/// The keys of a kustomization file and their Go types (kustomize v5.5, `api/types`).
enum KustomizationSchema {
  private static let generator: String =
    "name:string namespace:string behavior:string literals:[]string files:[]string envs:[]string env:string options:GeneratorOptions"

  /// The fields of each struct, as `name:type`. Values of the type `any` are not checked.
  private static let structs: [String: String] = [
    "Kustomization":
      "apiVersion:string kind:string metadata:any resources:[]string bases:[]string components:[]string namespace:string namePrefix:string nameSuffix:string commonLabels:map commonAnnotations:map labels:[]Label images:[]Image imageTags:[]Image replicas:[]Replica configMapGenerator:[]ConfigMapArgs secretGenerator:[]SecretArgs generatorOptions:GeneratorOptions patches:[]Patch patchesStrategicMerge:[]string patchesJson6902:[]Patch sortOptions:SortOptions buildMetadata:any replacements:any vars:any helmCharts:any helmGlobals:any helmChartInflationGenerator:any generators:any transformers:any validators:any configurations:any crds:any openapi:any",
    "Label": "pairs:map includeSelectors:bool includeTemplates:bool fields:any",
    "Image": "name:string newName:string newTag:string digest:string tagSuffix:string",
    "Replica": "name:string count:int64",
    "ConfigMapArgs": generator,
    "SecretArgs": generator + " type:string",
    "GeneratorOptions": "labels:map annotations:map disableNameSuffixHash:bool immutable:bool",
    "Patch": "path:string patch:string target:Selector options:any",
    "Selector":
      "group:string version:string kind:string name:string namespace:string labelSelector:string annotationSelector:string",
    "SortOptions": "order:string legacySortOptions:any",
  ]

  /// Validates a file as Go's case-insensitive JSON decoder does, and returns it with canonical
  /// keys.
  static func decoded(_ file: Value, _ system: inout System) throws(Halt) -> Value {
    try decoded(file, as: "Kustomization", in: "", at: [], &system)
  }

  private static func decoded(
    _ value: Value, as type: String, in owner: String, at path: [String], _ system: inout System
  ) throws(Halt) -> Value {
    switch (type, value) {
    case ("any", _), (_, .null), ("string", .string), ("bool", .bool), ("int64", .int): return value
    case ("map", .object(let members)):
      for member in members.values {
        _ = try decoded(member, as: "string", in: owner, at: path, &system)
      }
      return value
    case (_, .array(let items)) where type.hasPrefix("[]"):
      var checked: [Value] = []
      for item in items {
        checked.append(
          try decoded(item, as: String(type.dropFirst(2)), in: owner, at: path, &system))
      }
      return .array(checked)
    case (_, .object(let members)) where structs[type] != nil:
      let fields = (structs[type] ?? "").split(separator: " ").map {
        $0.split(separator: ":").map(String.init)
      }
      var checked = Fields()
      for (key, member) in members {
        guard let field = fields.first(where: { $0[0].lowercased() == key.lowercased() }) else {
          throw .failure("invalid Kustomization: json: unknown field \(goQuoted(key))")
        }
        let name = (path + [field[0]]).joined(separator: ".")
        if let limitation = KubectlLimitations.kustomizationKeys[name],
          ![.null, [], .emptyObject].contains(member)
        {
          system.report(limitation)
          throw .failure("\(name) is not available")
        }
        if !member.isNull {
          checked[field[0]] = try decoded(
            member, as: field[1], in: type, at: path + [field[0]], &system)
        }
      }
      return .object(checked)
    default:
      let destination =
        path.isEmpty ? "value" : "struct field " + ([owner] + path).joined(separator: ".")
      throw .failure(
        "invalid Kustomization: json: cannot unmarshal \(value.typeName) into Go \(destination) of type \(goName(type))"
      )
    }
  }

  private static func goName(_ type: String) -> String {
    if type.hasPrefix("[]") { return "[]" + goName(String(type.dropFirst(2))) }
    if type == "map" { return "map[string]string" }
    return structs[type] == nil ? type : "types." + type
  }
}
