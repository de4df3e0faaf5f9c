import Messages
import Simulation
import Tree

/// Non-confidential configuration as key-value pairs.
public struct ConfigMap: Kind {
  public var data = StringMap()
  public var binaryData = StringMap()
  public var immutable: Bool?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource("", "v1", "ConfigMap", plural: "configmaps", short: ["cm"])
  public static let schema = Schema<ConfigMap>(
    "ConfigMap",
    Text(
      "Non-confidential configuration as key-value pairs, which pods read as environment variables or files.",
      "以键值对保存的非机密配置，Pod 可以通过环境变量或文件读取。")
  ) {
    $0.field("immutable", \.immutable)
    $0.field("data", \.data)
    $0.field("binaryData", \.binaryData)
  }
  public static let columns: [Column<ConfigMap>] = [
    .name, Column("Data") { map, _ in String(map.data.count + map.binaryData.count) }, .age,
  ]

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for (name, map) in [("data", data), ("binaryData", binaryData)] {
      for key in map.keys {
        for problem in NameRules.configMapKey(key) {
          errors.invalid("\(name)[\(key)]", string: key, problem)
        }
        if name == "binaryData", data[key] != nil {
          errors.invalid("binaryData[\(key)]", string: key, "duplicate of key present in data")
        }
      }
    }
  }

  public var decodingProblem: String? { Secret.decodingProblem(binaryData) }

  public func validateUpdate(
    from old: ConfigMap, _ metadata: Metadata, _ errors: inout FieldErrors
  ) {
    guard old.immutable == true else { return }
    if immutable != true {
      errors.forbidden("immutable", "field is immutable when `immutable` is set")
    }
    if data != old.data { errors.forbidden("data", "field is immutable when `immutable` is set") }
    if binaryData != old.binaryData {
      errors.forbidden("binaryData", "field is immutable when `immutable` is set")
    }
  }
}

/// Sensitive data as key-value pairs. The values in `data` are Base64-encoded, not encrypted.
public struct Secret: Kind {
  public var data = StringMap()
  public var stringData = StringMap()
  public var type = ""
  public var immutable: Bool?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource("", "v1", "Secret", plural: "secrets")
  public static let schema = Schema<Secret>(
    "Secret",
    Text(
      "Sensitive data, such as passwords, tokens and keys, as key-value pairs. Base64 is an encoding, not encryption.",
      "以键值对保存的敏感数据，例如密码、令牌和密钥。Base64 只是编码，不是加密。")
  ) {
    $0.field("immutable", \.immutable)
    $0.field("data", \.data)
    $0.field("stringData", \.stringData)
    $0.field("type", \.type, default: "Opaque")
  }
  public static let columns: [Column<Secret>] = [
    .name, Column("Type") { secret, _ in secret.type },
    Column("Data") { secret, _ in String(secret.data.count) }, .age,
  ]
  public static let selectableFields = ["type"]
  public func selectableField(_ path: String) -> String? { path == "type" ? type : nil }

  public mutating func setDefaults(_ metadata: inout Metadata) {
    if type.isEmpty { type = "Opaque" }
    for (key, text) in stringData { data[key] = Base64.encoded(text.utf8) }
    stringData = [:]
  }

  public func validate(_ metadata: Metadata, _ errors: inout FieldErrors) {
    for key in data.keys {
      for problem in NameRules.configMapKey(key) {
        errors.invalid("data[\(key)]", string: key, problem)
      }
    }
    let account = "kubernetes.io/service-account.name"
    if type == "kubernetes.io/service-account-token", (metadata.annotations[account] ?? "").isEmpty
    {
      errors.required("metadata.annotations[\(account)]")
    }
    for key in Self.missingKeys(of: type, data) { errors.required("data[\(key)]") }
    if type == "kubernetes.io/dockerconfigjson", let text = data[".dockerconfigjson"] {
      let json = String(decoding: Base64.decoded(text) ?? [], as: UTF8.self)
      do throws(JSONError) { _ = try Value(json: json) } catch {
        errors.invalid(
          "data[.dockerconfigjson]", string: "<secret contents redacted>", error.message)
      }
    }
  }

  /// The keys that a Secret's type requires and `data` lacks.
  private static func missingKeys(of type: String, _ data: StringMap) -> [String] {
    let needed: [String] =
      switch type {
      case "kubernetes.io/tls": ["tls.crt", "tls.key"]
      case "kubernetes.io/dockerconfigjson": [".dockerconfigjson"]
      case "kubernetes.io/dockercfg": [".dockercfg"]
      case "kubernetes.io/ssh-auth": ["ssh-privatekey"]
      case "kubernetes.io/basic-auth":
        data["username"] == nil && data["password"] == nil ? ["username", "password"] : []
      default: []
      }
    return needed.filter { data[$0] == nil }
  }

  public var decodingProblem: String? { Self.decodingProblem(data) }

  /// The error for the first value of a map that is not valid Base64.
  static func decodingProblem(_ data: StringMap) -> String? {
    for (_, text) in data {
      do throws(Base64.DecodingError) { _ = try Base64.decoding(text) } catch {
        return error.description
      }
    }
    return nil
  }

  public func validateUpdate(from old: Secret, _ metadata: Metadata, _ errors: inout FieldErrors) {
    if type != old.type { errors.invalid("type", string: type, "field is immutable") }
    guard old.immutable == true else { return }
    if immutable != true {
      errors.forbidden("immutable", "field is immutable when `immutable` is set")
    }
    if data != old.data { errors.forbidden("data", "field is immutable when `immutable` is set") }
  }
}

/// The identity with which pods authenticate to the API server.
public struct ServiceAccount: Kind {
  public var secrets: Value = .null
  public var imagePullSecrets: Value = .null
  public var automountServiceAccountToken: Bool?
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "", "v1", "ServiceAccount", plural: "serviceaccounts", short: ["sa"])
  public static let schema = Schema<ServiceAccount>(
    "ServiceAccount",
    Text("The identity that pods use to authenticate to the API server.", "Pod 向 API 服务器认证时使用的身份。")
  ) {
    $0.field("secrets", \.secrets, as: .list(.known("ObjectReference")))
    $0.field("imagePullSecrets", \.imagePullSecrets, as: .list(.known("LocalObjectReference")))
    $0.field("automountServiceAccountToken", \.automountServiceAccountToken)
  }
  public static let columns: [Column<ServiceAccount>] = [
    .name, Column("Secrets") { account, _ in String(account.secrets.array?.count ?? 0) }, .age,
  ]
}
