import Tree

/// Limits on how fast an autoscaler scales up and down.
public struct ScalingBehavior: Modeled {
  public var scaleUp: ScalingRules?
  public var scaleDown: ScalingRules?
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ScalingBehavior>("HorizontalPodAutoscalerBehavior") {
    $0.field("scaleUp", \.scaleUp)
    $0.field("scaleDown", \.scaleDown)
  }

  /// Sets the default rules (`GenerateHPAScaleUpRules`, `GenerateHPAScaleDownRules`).
  mutating func setDefaults() {
    var up = scaleUp ?? ScalingRules()
    var down = scaleDown ?? ScalingRules()
    if up.stabilizationWindowSeconds == nil { up.stabilizationWindowSeconds = 0 }
    if up.policies.isEmpty {
      up.policies = [
        ScalingPolicy("Pods", 4, period: 15), ScalingPolicy("Percent", 100, period: 15),
      ]
    }
    if down.policies.isEmpty { down.policies = [ScalingPolicy("Percent", 100, period: 15)] }
    if up.selectPolicy.isEmpty { up.selectPolicy = "Max" }
    if down.selectPolicy.isEmpty { down.selectPolicy = "Max" }
    scaleUp = up
    scaleDown = down
  }

  func validate(at path: String, _ errors: inout FieldErrors) {
    scaleUp?.validate(at: path + ".scaleUp", &errors)
    scaleDown?.validate(at: path + ".scaleDown", &errors)
  }
}

/// The rules for one direction: scaling up or scaling down.
public struct ScalingRules: Modeled {
  public var stabilizationWindowSeconds: Int32?
  public var selectPolicy = ""
  public var policies: [ScalingPolicy] = []
  public var rest = Fields()
  public init() {}
  private static let choices = ["Disabled", "Max", "Min"]
  public static let schema = Schema<ScalingRules>("HPAScalingRules") {
    $0.field("stabilizationWindowSeconds", \.stabilizationWindowSeconds)
    $0.field("selectPolicy", \.selectPolicy, default: "Max")
    $0.field("policies", \.policies)
  }

  fileprivate func validate(at path: String, _ errors: inout FieldErrors) {
    if let window = stabilizationWindowSeconds {
      let fieldPath = path + ".stabilizationWindowSeconds"
      if window < 0 {
        errors.invalid(fieldPath, Int64(window), "must be greater than or equal to zero")
      } else if window > 3600 {
        errors.invalid(fieldPath, Int64(window), "must be less than or equal to 3600")
      }
    }
    if !Self.choices.contains(selectPolicy) {
      errors.unsupported(path + ".selectPolicy", selectPolicy, Self.choices)
    }
    for (index, policy) in policies.enumerated() {
      policy.validate(at: "\(path).policies[\(index)]", &errors)
    }
  }
}

/// A scaling limit: a number or a percentage of pods per period.
public struct ScalingPolicy: Modeled {
  public var type = ""
  public var value: Int32 = 0
  public var periodSeconds: Int32 = 0
  public var rest = Fields()
  public init() {}
  private static let types = ["Percent", "Pods"]
  public static let schema = Schema<ScalingPolicy>("HPAScalingPolicy") {
    $0.field("type", \.type, always: true, required: true)
    $0.field("value", \.value, always: true, required: true)
    $0.field("periodSeconds", \.periodSeconds, always: true, required: true)
  }

  init(_ type: String, _ value: Int32, period: Int32) {
    self.type = type
    self.value = value
    periodSeconds = period
  }

  fileprivate func validate(at path: String, _ errors: inout FieldErrors) {
    if !Self.types.contains(type) { errors.unsupported(path + ".type", type, Self.types) }
    if value <= 0 { errors.invalid(path + ".value", Int64(value), "must be greater than zero") }
    let fieldPath = path + ".periodSeconds"
    if periodSeconds <= 0 {
      errors.invalid(fieldPath, Int64(periodSeconds), "must be greater than zero")
    } else if periodSeconds > 1800 {
      errors.invalid(fieldPath, Int64(periodSeconds), "must be less than or equal to 1800")
    }
  }
}
