import Messages
import Simulation
import Tree

/// Bounds and defaults for the resources of each container, pod and claim in a namespace.
public struct LimitRange: Kind {
  public var spec = LimitRangeSpec()
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "", "v1", "LimitRange", plural: "limitranges", short: ["limits"])

  public static let schema = Schema<LimitRange>(
    "LimitRange",
    Text(
      "Sets minimums, maximums and defaults for the resources of each container, pod or PVC in a namespace.",
      "为命名空间中的单个容器、Pod 或 PVC 设置资源的上下限和默认值。")
  ) {
    $0.field("spec", \.spec, always: true)
  }

  public static let columns: [Column<LimitRange>] = [.name, .createdAt]

  public mutating func setDefaults(_ metadata: inout Metadata) {
    for index in spec.limits.indices { spec.limits[index].roundToMilli() }
    for index in spec.limits.indices where spec.limits[index].type == "Container" {
      spec.limits[index].setContainerDefaults()
    }
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (index, limit) in spec.limits.enumerated() {
      let path = "spec.limits[\(index)]"
      if spec.limits[..<index].contains(where: { $0.type == limit.type }) {
        errors.duplicate("\(path).type", quoted(limit.type))
      }
      limit.validate(at: path, &errors)
    }
  }
}

/// The bounds of a LimitRange.
public struct LimitRangeSpec: Modeled {
  public var limits: [LimitRangeItem] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<LimitRangeSpec>("LimitRangeSpec") {
    $0.field("limits", \.limits, always: true, required: true)
  }
}

/// The bounds for one type of object.
public struct LimitRangeItem: Modeled {
  public var type = ""
  public var max = NamedValues<Quantity>()
  public var min = NamedValues<Quantity>()
  public var `default` = NamedValues<Quantity>()
  public var defaultRequest = NamedValues<Quantity>()
  public var maxLimitRequestRatio = NamedValues<Quantity>()
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<LimitRangeItem>("LimitRangeItem") {
    $0.field("type", \.type, always: true, required: true)
    $0.field("max", \.max)
    $0.field("min", \.min)
    $0.field("default", \.default)
    $0.field("defaultRequest", \.defaultRequest)
    $0.field("maxLimitRequestRatio", \.maxLimitRequestRatio)
  }

  fileprivate mutating func roundToMilli() {
    max.roundToMilli()
    min.roundToMilli()
    self.default.roundToMilli()
    defaultRequest.roundToMilli()
    maxLimitRequestRatio.roundToMilli()
  }

  fileprivate mutating func setContainerDefaults() {
    for (name, value) in max where self.default[name] == nil { self.default[name] = value }
    for (name, value) in self.default where defaultRequest[name] == nil {
      defaultRequest[name] = value
    }
    for (name, value) in min where defaultRequest[name] == nil { defaultRequest[name] = value }
  }

  fileprivate func validate(at path: String, _ errors: inout FieldErrors) {
    if !["Container", "Pod", "PersistentVolumeClaim"].contains(type), !type.contains("/") {
      errors.check(type, path + ".type", with: NameRules.qualifiedName)
      errors.invalid(
        path + ".type", string: type, "must be a standard limit type or fully qualified")
    }
    if type == "Pod" {
      if !self.default.isEmpty {
        errors.forbidden(path + ".default", "may not be specified when `type` is 'Pod'")
      }
      if !defaultRequest.isEmpty {
        errors.forbidden(path + ".defaultRequest", "may not be specified when `type` is 'Pod'")
      }
    }
    if type == "PersistentVolumeClaim", min["storage"] == nil, max["storage"] == nil {
      errors.required(
        path + ".limits",
        "either minimum or maximum storage value is required, but neither was provided")
    }
    // Reports an error on `field` if the amount named `low` exceeds the one named `high`. `shown`
    // names the amount that the error quotes as the invalid value.
    func check(_ name: String, _ low: String, _ high: String, at field: String, shown: String) {
      let amounts = [
        "min": min[name], "max": max[name], "default": self.default[name],
        "default request": defaultRequest[name],
      ].compactMapValues { $0 }
      guard let lower = amounts[low], let upper = amounts[high], upper < lower else { return }
      let highLabel = high == "default" && low != "min" ? "default limit" : high
      errors.invalid(
        "\(path).\(field)[\(name)]", string: (shown == low ? lower : upper).text,
        "\(low) value \(lower.text) is greater than \(highLabel) value \(upper.text)")
    }
    var names = max.names
    for more in [min.names, self.default.names, defaultRequest.names] {
      names += more.filter { !names.contains($0) }
    }
    for name in names.sortedByBytes() {
      let request: String = "default request"
      check(name, "min", "max", at: "min", shown: "min")
      check(name, "min", request, at: "defaultRequest", shown: request)
      check(name, request, "max", at: "defaultRequest", shown: request)
      check(name, request, "default", at: "defaultRequest", shown: request)
      check(name, "min", "default", at: "default", shown: "min")
      check(name, "default", "max", at: "default", shown: "max")
    }
    for (name, ratio) in maxLimitRequestRatio {
      let field: String = "\(path).maxLimitRequestRatio[\(name)]"
      if ratio < Quantity(1) {
        errors.invalid(field, string: ratio.text, "ratio \(ratio.text) is less than 1")
      }
      if let lower = min[name], let upper = max[name], let widest = QuantityRatio(upper, to: lower),
        let actual = QuantityRatio(ratio, to: Quantity(1)), actual.value > widest.value
      {
        errors.invalid(
          field, string: ratio.text, "ratio \(ratio.text) is greater than max/min = \(widest.text)")
      }
    }
  }
}

extension Column {
  /// The CREATED AT column of kinds that print no age.
  public static var createdAt: Column {
    Column("Created At") { object, _ in
      object.metadata.creationTimestamp?.tree.string ?? "<unknown>"
    }
  }
}
