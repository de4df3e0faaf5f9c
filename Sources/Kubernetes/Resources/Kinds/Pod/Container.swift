import Messages
import Tree

/// One container of a pod, as it is to be run.
public struct Container: Modeled {
  public var name = ""
  public var image = ""
  public var command: [String] = []
  public var args: [String] = []
  public var workingDir = ""
  public var ports: [ContainerPort] = []
  public var env: [EnvVar] = []
  public var resources = ResourceRequirements()
  public var volumeMounts: [VolumeMount] = []
  public var livenessProbe: Probe?
  public var readinessProbe: Probe?
  public var startupProbe: Probe?
  public var terminationMessagePath = ""
  public var terminationMessagePolicy = ""
  public var imagePullPolicy = ""
  public var restartPolicy: String?
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<Container>(
    "Container", Text("One container of a pod.", "Pod 中的一个容器。")
  ) {
    $0.field("name", \.name, always: true, required: true)
    $0.field("image", \.image)
    $0.field("command", \.command)
    $0.field("args", \.args)
    $0.field("workingDir", \.workingDir)
    $0.field("ports", \.ports, merging: .byKey(["containerPort", "protocol"]))
    $0.kept(
      "envFrom",
      .list(
        .inline(
          "EnvFromSource",
          [
            FieldShape("prefix", .string),
            FieldShape("configMapRef", reference("ConfigMapEnvSource")),
            FieldShape("secretRef", reference("SecretEnvSource")),
          ])))
    $0.field("env", \.env, merging: .byKey(["name"]))
    $0.field("resources", \.resources, always: true)
    $0.kept(
      "resizePolicy",
      .list(
        .inline(
          "ContainerResizePolicy",
          [
            FieldShape("resourceName", .string), FieldShape("restartPolicy", .string),
          ])))
    $0.field("restartPolicy", \.restartPolicy)
    $0.field("volumeMounts", \.volumeMounts, merging: .byKey(["mountPath"]))
    $0.kept(
      "volumeDevices",
      .list(
        .inline(
          "VolumeDevice",
          [
            FieldShape("name", .string), FieldShape("devicePath", .string),
          ])),
      merging: .byKey(["devicePath"]))
    $0.field("livenessProbe", \.livenessProbe)
    $0.field("readinessProbe", \.readinessProbe)
    $0.field("startupProbe", \.startupProbe)
    $0.kept(
      "lifecycle",
      .inline(
        "Lifecycle",
        [
          FieldShape("postStart", .inline("LifecycleHandler", Probe.handlers)),
          FieldShape("preStop", .inline("LifecycleHandler", Probe.handlers)),
        ])
    )
    $0.field("terminationMessagePath", \.terminationMessagePath, default: "/dev/termination-log")
    $0.field(
      "terminationMessagePolicy", \.terminationMessagePolicy,
      values: ["File", "FallbackToLogsOnError"], default: "File")
    $0.field("imagePullPolicy", \.imagePullPolicy, values: ["Always", "IfNotPresent", "Never"])
    $0.kept("securityContext", SecurityShapes.container)
    $0.kept("stdin", .bool)
    $0.kept("stdinOnce", .bool)
    $0.kept("tty", .bool)
    $0.since(34) { $0.kept("restartPolicyRules", .list(restartRule)) }
  }

  private static let restartRule: Shape = .inline(
    "ContainerRestartRule",
    [
      FieldShape("action", .string),
      FieldShape(
        "exitCodes",
        .inline(
          "ContainerRestartRuleOnExitCodes",
          [FieldShape("operator", .string), FieldShape("values", .list(.int32))])),
    ])
}

/// A reference by name in the same namespace, with `optional`.
private func reference(_ name: String) -> Shape {
  .inline(name, [FieldShape("name", .string), FieldShape("optional", .bool)])
}

/// A port that a container listens on.
public struct ContainerPort: Modeled {
  public var name = ""
  public var hostPort: Int32 = 0
  public var containerPort: Int32 = 0
  public var `protocol` = ""
  public var hostIP = ""
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<ContainerPort>("ContainerPort") {
    $0.field("name", \.name)
    $0.field("hostPort", \.hostPort)
    $0.field("containerPort", \.containerPort, always: true, required: true)
    $0.field("protocol", \.protocol, values: ["TCP", "UDP", "SCTP"], default: "TCP")
    $0.field("hostIP", \.hostIP)
  }
}

/// An environment variable.
public struct EnvVar: Modeled {
  public var name = ""
  public var value = ""
  public var valueFrom: Value = .null
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<EnvVar>("EnvVar") {
    $0.field("name", \.name, always: true, required: true)
    $0.field("value", \.value)
    $0.field("valueFrom", \.valueFrom, as: SourceShapes.variable)
  }
}

/// A container's resource requests (which the scheduler counts) and limits.
public struct ResourceRequirements: Modeled {
  public var limits = NamedValues<Quantity>()
  public var requests = NamedValues<Quantity>()
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<ResourceRequirements>("ResourceRequirements") {
    $0.field("limits", \.limits)
    $0.field("requests", \.requests)
    $0.kept(
      "claims",
      .list(
        .inline(
          "ResourceClaim",
          [
            FieldShape("name", .string), FieldShape("request", .string),
          ])),
      merging: .byKey(["name"]))
  }
}

/// Where a volume appears in a container.
public struct VolumeMount: Modeled {
  public var name = ""
  public var readOnly = false
  public var mountPath = ""
  public var subPath = ""
  public var rest = Fields()

  public init() {}

  public static let schema = Schema<VolumeMount>("VolumeMount") {
    $0.field("name", \.name, always: true, required: true)
    $0.field("readOnly", \.readOnly)
    $0.kept("recursiveReadOnly", .string)
    $0.field("mountPath", \.mountPath, always: true, required: true)
    $0.field("subPath", \.subPath)
    $0.kept("mountPropagation", .string)
    $0.kept("subPathExpr", .string)
  }
}

/// A health check that the kubelet runs periodically.
public struct Probe: Modeled {
  public var exec: ExecAction?
  public var httpGet: HTTPGetAction?
  public var tcpSocket: TCPSocketAction?
  public var grpc: Value = .null
  public var initialDelaySeconds: Int32 = 0
  public var timeoutSeconds: Int32 = 0
  public var periodSeconds: Int32 = 0
  public var successThreshold: Int32 = 0
  public var failureThreshold: Int32 = 0
  public var rest = Fields()

  public init() {}

  /// The handlers that probes and lifecycle hooks share.
  static let handlers = [
    FieldShape("exec", ExecAction.shape), FieldShape("httpGet", HTTPGetAction.shape),
    FieldShape("tcpSocket", TCPSocketAction.shape),
    FieldShape("sleep", .inline("SleepAction", [FieldShape("seconds", .int64)])),
  ]

  public static let schema = Schema<Probe>("Probe") {
    $0.field("exec", \.exec)
    $0.field("httpGet", \.httpGet)
    $0.field("tcpSocket", \.tcpSocket)
    $0.field("grpc", \.grpc, as: .known("GRPCAction"))
    $0.field("initialDelaySeconds", \.initialDelaySeconds)
    $0.field("timeoutSeconds", \.timeoutSeconds, default: "1")
    $0.field("periodSeconds", \.periodSeconds, default: "10")
    $0.field("successThreshold", \.successThreshold, default: "1")
    $0.field("failureThreshold", \.failureThreshold, default: "3")
    $0.kept("terminationGracePeriodSeconds", .int64)
  }
}

/// A command that a probe runs in the container.
public struct ExecAction: Modeled {
  public var command: [String] = []
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<ExecAction>("ExecAction") {
    $0.field("command", \.command)
  }
}

/// A request that a probe makes to the container.
public struct HTTPGetAction: Modeled {
  public var path = ""
  public var port = IntOrString.int(0)
  public var host = ""
  public var scheme = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<HTTPGetAction>("HTTPGetAction") {
    $0.field("path", \.path, default: "/")
    $0.field("port", \.port, always: true, required: true)
    $0.field("host", \.host)
    $0.field("scheme", \.scheme, values: ["HTTP", "HTTPS"], default: "HTTP")
    $0.kept(
      "httpHeaders",
      .list(
        .inline(
          "HTTPHeader",
          [
            FieldShape("name", .string), FieldShape("value", .string),
          ])))
  }
}

/// A connection that a probe opens to the container.
public struct TCPSocketAction: Modeled {
  public var port = IntOrString.int(0)
  public var host = ""
  public var rest = Fields()
  public init() {}
  public static let schema = Schema<TCPSocketAction>("TCPSocketAction") {
    $0.field("port", \.port, always: true, required: true)
    $0.field("host", \.host)
  }
}
