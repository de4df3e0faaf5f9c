import Messages
import Simulation
import Tree

/// Adds a kind to the API: its names, its versions and the schema of its objects.
public struct CustomResourceDefinition: SpecStatusKind {
  public var spec = DefinitionSpec()
  public var status = DefinitionStatus()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "apiextensions.k8s.io", "v1", "CustomResourceDefinition", plural: "customresourcedefinitions",
    short: ["crd", "crds"], categories: ["api-extensions"], namespaced: false, status: true)

  public static let schema = Schema<CustomResourceDefinition>(
    "CustomResourceDefinition",
    Text(
      "Adds a custom resource type to the API. Its name must be PLURAL.GROUP.",
      "为 API 添加自定义资源类型。名称必须为 PLURAL.GROUP。")
  ) {
    $0.field("spec", \.spec, always: true, required: true)
    $0.field("status", \.status, always: true)
  }

  /// The finalizer that delays the definition's deletion until its custom objects are gone.
  public static let finalizer = "customresourcecleanup.apiextensions.k8s.io"

  public static let columns: [Column<CustomResourceDefinition>] = [.name, .createdAt]

  public mutating func prepare(
    _ metadata: inout Metadata, old: Object<CustomResourceDefinition>?
  ) {
    if old == nil, !metadata.finalizers.contains(Self.finalizer) {
      metadata.finalizers.append(Self.finalizer)
    }
  }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if spec.names.singular.isEmpty { spec.names.singular = spec.names.kind.lowercased() }
    if spec.names.listKind.isEmpty, !spec.names.kind.isEmpty {
      spec.names.listKind = spec.names.kind + "List"
    }
    if spec.conversion.isNull { spec.conversion = ["strategy": "None"] }
  }
}

/// The spec of a CustomResourceDefinition, which describes its kind.
public struct DefinitionSpec: Modeled {
  public var group = ""
  public var names = DefinitionNames()
  public var scope = ""
  public var versions: [DefinitionVersion] = []
  public var conversion: Value = .null
  public var preserveUnknownFields = false
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DefinitionSpec>("CustomResourceDefinitionSpec") {
    $0.field("group", \.group, always: true, required: true)
    $0.field("names", \.names, always: true, required: true)
    $0.field("scope", \.scope, always: true, required: true)
    $0.field("versions", \.versions, always: true, required: true)
    $0.field("conversion", \.conversion, as: .known("CustomResourceConversion"))
    $0.field("preserveUnknownFields", \.preserveUnknownFields)
  }
}

/// The names of a custom kind.
public struct DefinitionNames: Modeled {
  public var plural = ""
  public var singular = ""
  public var shortNames: [String] = []
  public var kind = ""
  public var listKind = ""
  public var categories: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DefinitionNames>("CustomResourceDefinitionNames") {
    $0.field("plural", \.plural, always: true, required: true)
    $0.field("singular", \.singular)
    $0.field("shortNames", \.shortNames)
    $0.field("kind", \.kind, always: true, required: true)
    $0.field("listKind", \.listKind)
    $0.field("categories", \.categories)
  }
}

/// One version of a custom kind.
public struct DefinitionVersion: Modeled {
  public var name = ""
  public var served = false
  public var storage = false
  public var deprecated = false
  public var deprecationWarning: String?
  public var validation: Value = .null
  public var subresources: Value = .null
  public var additionalPrinterColumns: [PrinterColumn] = []
  public var selectableFields: [SelectableField] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DefinitionVersion>("CustomResourceDefinitionVersion") {
    $0.field("name", \.name, always: true, required: true)
    $0.field("served", \.served, always: true, required: true)
    $0.field("storage", \.storage, always: true, required: true)
    $0.field("deprecated", \.deprecated)
    $0.field("deprecationWarning", \.deprecationWarning)
    $0.field("schema", \.validation, as: .known("CustomResourceValidation"))
    $0.field("subresources", \.subresources, as: .known("CustomResourceSubresources"))
    $0.field("additionalPrinterColumns", \.additionalPrinterColumns)
    $0.field("selectableFields", \.selectableFields)
  }
}

/// One column of a custom kind's table.
public struct PrinterColumn: Modeled {
  public var name = ""
  public var type = ""
  public var format = ""
  public var description = ""
  public var priority: Int32 = 0
  public var jsonPath = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<PrinterColumn>("CustomResourceColumnDefinition") {
    $0.field("name", \.name, always: true, required: true)
    $0.field("type", \.type, always: true, required: true)
    $0.field("format", \.format)
    $0.field("description", \.description)
    $0.field("priority", \.priority)
    $0.field("jsonPath", \.jsonPath, always: true, required: true)
  }
}

/// A field of a custom kind that field selectors may name.
public struct SelectableField: Modeled {
  public var jsonPath = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<SelectableField>("SelectableField") {
    $0.field("jsonPath", \.jsonPath, always: true, required: true)
  }
}

/// The status of a CustomResourceDefinition, which says whether its kind is served.
public struct DefinitionStatus: Modeled {
  public var conditions: [StandardCondition] = []
  public var acceptedNames = DefinitionNames()
  public var storedVersions: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<DefinitionStatus>("CustomResourceDefinitionStatus") {
    $0.field(
      "conditions", \.conditions,
      as: .list(StandardCondition.shape).named(
        "CustomResourceDefinitionCondition", without: ["observedGeneration"]),
      merging: .byKey(["type"]))
    $0.field("acceptedNames", \.acceptedNames)
    $0.field("storedVersions", \.storedVersions)
  }
}
