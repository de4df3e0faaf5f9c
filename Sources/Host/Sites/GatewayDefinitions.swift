extension Sites {
  /// The kinds of the Gateway API's standard channel, with what their fields may hold; what takes an expression language
  /// to check is left out.
  static func gatewayDefinitions(version: String) -> String {
    let group = "gateway.networking.k8s.io"
    let annotations = "{\(group)/bundle-version: \(version), \(group)/channel: standard}"
    func own(
      _ kind: String, _ plural: String, version: String = "v1", short: String = "",
      isNamespaced: Bool = true, hasStatus: Bool = true, _ columns: [String], _ spec: String,
      status: String = ""
    ) -> String {
      definition(
        kind, plural, group: group, version: version, short: short, isNamespaced: isNamespaced,
        hasStatus: hasStatus, category: "gateway-api", annotations: annotations, columns: columns,
        schema: "type: object\nproperties:\n" + indented("spec:\n" + indented(spec))
          + (status.isEmpty ? "" : "\n" + indented("status:\n" + indented(status))))
    }
    let policy = own(
      "BackendTLSPolicy", "backendtlspolicies", short: "btlspolicy", [age], backendPolicy,
      status: "type: object\nx-kubernetes-preserve-unknown-fields: true")
    return (version.hasPrefix("v1.4") ? policy : "")
      + own(
        "GatewayClass", "gatewayclasses", short: "gc", isNamespaced: false,
        [
          "{name: Controller, type: string, jsonPath: .spec.controllerName}",
          condition("Accepted"), age,
          "{name: Description, type: string, priority: 1, jsonPath: .spec.description}",
        ], gatewayClass, status: waiting(["Accepted"]))
      + own(
        "Gateway", "gateways", short: "gtw",
        [
          "{name: Class, type: string, jsonPath: .spec.gatewayClassName}",
          "{name: Address, type: string, jsonPath: '.status.addresses[*].value'}",
          condition("Programmed"), age,
        ], gateway, status: waiting(["Accepted", "Programmed"]))
      + own("GRPCRoute", "grpcroutes", [hostnames, age], route(rule: grpcRule), status: parents)
      + own("HTTPRoute", "httproutes", [hostnames, age], route(rule: httpRule), status: parents)
      + own(
        "ReferenceGrant", "referencegrants", version: "v1beta1", short: "refgrant",
        hasStatus: false, [age], grant)
  }

  private static func condition(_ type: String) -> String {
    "{name: \(type), type: string, jsonPath: '.status.conditions[?(@.type==\"\(type)\")].status'}"
  }
  private static let hostnames = "{name: Hostnames, type: string, jsonPath: .spec.hostnames}"

  // MARK: Values that many fields share

  private static let name = "{type: string, minLength: 1, maxLength: 253}"
  private static let port = "{type: integer, format: int32, minimum: 1, maximum: 65535}"
  private static let label = "[a-z0-9]([-a-z0-9]*[a-z0-9])?"
  private static let host =
    "{type: string, minLength: 1, maxLength: 253, pattern: '^(\\*\\.)?\(label)(\\.\(label))*$'}"
  private static func kind(_ usual: String) -> String {
    "{type: string, minLength: 1, maxLength: 63, default: \(usual)}"
  }
  private static func group(_ usual: String) -> String {
    "{type: string, maxLength: 253, default: '\(usual)'}"
  }

  /// A status that says, until a controller has come, that there is none.
  private static func waiting(_ types: [String]) -> String {
    let list = types.map {
      "{type: \($0), status: Unknown, reason: Pending, message: Waiting for controller, lastTransitionTime: '1970-01-01T00:00:00Z'}"
    }.joined(separator: ", ")
    return """
      type: object
      description: What the controller says of it.
      x-kubernetes-preserve-unknown-fields: true
      default: {conditions: [\(list)]}
      """
  }
  private static let parents = """
    type: object
    description: What the controllers of its parents say of it.
    x-kubernetes-preserve-unknown-fields: true
    """

  // MARK: Classes, Gateways, grants

  private static let backendPolicy = """
    type: object
    description: How a Gateway checks the certificates of a Service.
    required: [targetRefs, validation]
    properties:
      targetRefs:
        type: array
        minItems: 1
        maxItems: 16
        items:
          type: object
          required: [group, kind, name]
          properties: {group: {type: string}, kind: {type: string}, name: \(name), sectionName: {type: string}}
      validation:
        type: object
        required: [hostname]
        x-kubernetes-preserve-unknown-fields: true
        properties: {hostname: {type: string, minLength: 1, maxLength: 253}}
    """

  private static let gatewayClass = """
    type: object
    description: Which controller takes care of its Gateways.
    required: [controllerName]
    properties:
      controllerName: {type: string, minLength: 1, maxLength: 253, description: The controller's name of itself.}
      description: {type: string, maxLength: 64}
      parametersRef:
        type: object
        description: An object with the controller's own settings.
        required: [group, kind, name]
        properties: {group: {type: string}, kind: {type: string}, name: \(name), namespace: {type: string}}
    """

  private static let gateway = """
    type: object
    description: Where requests come in.
    required: [gatewayClassName, listeners]
    properties:
      gatewayClassName: \(name)
      addresses:
        type: array
        maxItems: 16
        items:
          type: object
          required: [value]
          properties: {type: {type: string, default: IPAddress}, value: \(name)}
      infrastructure:
        type: object
        properties:
          annotations: {type: object, additionalProperties: {type: string}}
          labels: {type: object, additionalProperties: {type: string}}
          parametersRef:
            type: object
            required: [group, kind, name]
            properties: {group: {type: string}, kind: {type: string}, name: \(name)}
      listeners:
        type: array
        description: The ports and names on which it takes requests.
        minItems: 1
        maxItems: 64
        x-kubernetes-list-type: map
        x-kubernetes-list-map-keys: [name]
        items:
          type: object
          required: [name, port, protocol]
          properties:
            name: {type: string, minLength: 1, maxLength: 253, pattern: '^\(label)(\\.\(label))*$'}
            hostname: \(host)
            port: \(port)
            protocol: {type: string, minLength: 1, maxLength: 255, description: 'HTTP, HTTPS, TLS, TCP or UDP.'}
            tls:
              type: object
              properties:
                mode: {type: string, default: Terminate, enum: [Terminate, Passthrough]}
                options: {type: object, additionalProperties: {type: string}}
                certificateRefs:
                  type: array
                  maxItems: 64
                  items:
                    type: object
                    required: [name]
                    properties: {group: \(group("")), kind: \(kind("Secret")), name: \(name), namespace: {type: string}}
            allowedRoutes:
              type: object
              description: Whose routes may attach.
              default: {namespaces: {from: Same}}
              properties:
                kinds:
                  type: array
                  maxItems: 8
                  items:
                    type: object
                    required: [kind]
                    properties: {group: \(group("gateway.networking.k8s.io")), kind: {type: string}}
                namespaces:
                  type: object
                  default: {from: Same}
                  properties:
                    from: {type: string, default: Same, enum: [All, Selector, Same]}
                    selector:
                      type: object
                      properties:
                        matchLabels: {type: object, additionalProperties: {type: string}}
                        matchExpressions:
                          type: array
                          items:
                            type: object
                            required: [key, operator]
                            properties: {key: {type: string}, operator: {type: string}, values: {type: array, items: {type: string}}}
    """

  private static let grant = """
    type: object
    description: Who may refer to objects of this namespace.
    required: [from, to]
    properties:
      from:
        type: array
        minItems: 1
        maxItems: 16
        items:
          type: object
          required: [group, kind, namespace]
          properties: {group: {type: string}, kind: {type: string}, namespace: {type: string, minLength: 1, maxLength: 63}}
      to:
        type: array
        minItems: 1
        maxItems: 16
        items:
          type: object
          required: [group, kind]
          properties: {group: {type: string}, kind: {type: string}, name: \(name)}
    """

  // MARK: Routes

  private static func route(rule: String) -> String {
    """
    type: object
    description: Which requests go where.
    properties:
      parentRefs:
        type: array
        description: The Gateways that it attaches to.
        maxItems: 32
        items:
          type: object
          required: [name]
          properties: {group: \(group("gateway.networking.k8s.io")), kind: \(kind("Gateway")), name: \(name), namespace: {type: string, minLength: 1, maxLength: 63}, sectionName: \(name), port: \(port)}
      hostnames:
        type: array
        description: The hosts that it is for; all where there is none.
        maxItems: 16
        items: \(host)
    \(indented(rule))
    """
  }

  private static let headers =
    "{type: array, maxItems: 16, items: {type: object, required: [name, value], properties: {name: {type: string, minLength: 1, maxLength: 256}, value: {type: string, minLength: 1, maxLength: 4096}}}}"
  private static let headerFilter =
    "{type: object, properties: {add: \(headers), set: \(headers), remove: {type: array, maxItems: 16, items: {type: string}}}}"
  private static let pathChange =
    "{type: object, required: [type], properties: {type: {type: string, enum: [ReplaceFullPath, ReplacePrefixMatch]}, replaceFullPath: {type: string, maxLength: 1024}, replacePrefixMatch: {type: string, maxLength: 1024}}}"
  private static let matchList =
    "{type: array, maxItems: 16, items: {type: object, required: [name, value], properties: {type: {type: string, default: Exact, enum: [Exact, RegularExpression]}, name: {type: string, minLength: 1, maxLength: 256}, value: {type: string, minLength: 1, maxLength: 4096}}}}"
  private static let reference =
    "group: \(group("")), kind: \(kind("Service")), name: \(name), namespace: {type: string, minLength: 1, maxLength: 63}, port: \(port)"
  private static let extensionFilter =
    "{type: object, required: [group, kind, name], properties: {group: {type: string}, kind: {type: string}, name: \(name)}}"
  private static let mirror =
    "{type: object, required: [backendRef], properties: {backendRef: {type: object, required: [name], properties: {\(reference)}}}}"

  private static func backends(_ filters: String) -> String {
    """
    backendRefs:
      type: array
      description: The Services that answer, by weight.
      maxItems: 16
      items:
        type: object
        required: [name]
        properties: {\(reference), weight: {type: integer, format: int32, default: 1, minimum: 0, maximum: 1000000}, filters: \(filters)}
    filters: \(filters)
    """
  }

  private static let httpFilters =
    "{type: array, maxItems: 16, items: {type: object, required: [type], properties: {type: {type: string, enum: [RequestHeaderModifier, ResponseHeaderModifier, RequestMirror, RequestRedirect, URLRewrite, ExtensionRef]}, requestHeaderModifier: \(headerFilter), responseHeaderModifier: \(headerFilter), requestMirror: \(mirror), extensionRef: \(extensionFilter), requestRedirect: {type: object, properties: {scheme: {type: string, enum: [http, https]}, hostname: \(host), path: \(pathChange), port: \(port), statusCode: {type: integer, default: 302, enum: [301, 302]}}}, urlRewrite: {type: object, properties: {hostname: \(host), path: \(pathChange)}}}}}"

  private static let httpRule = """
    rules:
      type: array
      maxItems: 16
      default: [{matches: [{path: {type: PathPrefix, value: /}}]}]
      items:
        type: object
        properties:
          name: \(name)
          matches:
            type: array
            description: What a request must be like; one of them is enough.
            maxItems: 64
            default: [{path: {type: PathPrefix, value: /}}]
            items:
              type: object
              properties:
                path:
                  type: object
                  default: {type: PathPrefix, value: /}
                  properties:
                    type: {type: string, default: PathPrefix, enum: [Exact, PathPrefix, RegularExpression]}
                    value: {type: string, default: /, maxLength: 1024}
                method: {type: string, enum: [GET, HEAD, POST, PUT, DELETE, CONNECT, OPTIONS, TRACE, PATCH]}
                headers: \(matchList)
                queryParams: \(matchList)
          timeouts: {type: object, properties: {request: {type: string}, backendRequest: {type: string}}}
    \(indented(backends(httpFilters), by: 6))
    """

  private static let grpcFilters =
    "{type: array, maxItems: 16, items: {type: object, required: [type], properties: {type: {type: string, enum: [ResponseHeaderModifier, RequestHeaderModifier, RequestMirror, ExtensionRef]}, requestHeaderModifier: \(headerFilter), responseHeaderModifier: \(headerFilter), requestMirror: \(mirror), extensionRef: \(extensionFilter)}}}"

  private static let grpcRule = """
    rules:
      type: array
      maxItems: 16
      items:
        type: object
        properties:
          name: \(name)
          matches:
            type: array
            maxItems: 8
            items:
              type: object
              properties:
                method: {type: object, properties: {type: {type: string, default: Exact, enum: [Exact, RegularExpression]}, service: {type: string, maxLength: 1024}, method: {type: string, maxLength: 1024}}}
                headers: \(matchList)
    \(indented(backends(grpcFilters), by: 6))
    """
}
