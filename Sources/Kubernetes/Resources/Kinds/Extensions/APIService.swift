import Messages
import Simulation
import Tree

/// Registers the server for an API group and version with the aggregation layer.
public struct APIService: Kind {
  public var spec: Value = .emptyObject
  public var status: Value = .emptyObject
  public var rest = Fields()
  public init() {}

  public static let resource = Resource(
    "apiregistration.k8s.io", "v1", "APIService", plural: "apiservices",
    categories: ["api-extensions"], namespaced: false, status: true)
  public static let schema = Schema<APIService>(
    "APIService",
    Text(
      "Registers the server for an API group and version with the aggregation layer. Its name must be VERSION.GROUP.",
      "向聚合层注册提供某个 API 组和版本的服务器。名称必须为 VERSION.GROUP。")
  ) {
    $0.field("spec", \.spec, as: .known("APIServiceSpec"))
    $0.field("status", \.status, as: .known("APIServiceStatus"))
  }
  public static let columns: [Column<APIService>] = [
    .name,
    Column("Service") { object, _ in
      guard let service = object.spec["service"], service.object != nil else { return "Local" }
      return (service["namespace"]?.string ?? "") + "/" + (service["name"]?.string ?? "")
    },
    Column("Available") { object, _ in
      let condition = object.status["conditions"]?.array?.first {
        $0["type"]?.string == "Available"
      }
      guard let condition else { return "Unknown" }
      let status = condition["status"]?.string ?? "Unknown"
      return status == "True" ? status : "\(status) (\(condition["reason"]?.string ?? ""))"
    },
    .age,
  ]
}
