# Services, endpoints, Ingresses and NetworkPolicies.
- types: [ServiceSpec]
  fields:
    clusterIP: ["The Service's virtual IP address, allocated automatically by default. None makes the Service headless. It cannot be changed.", "Service 的虚拟 IP，默认自动分配。None 表示无头 Service。分配后不可修改。"]
    clusterIPs: ["The Service's cluster IPs, at most one for each IP family. The first must equal clusterIP.", "Service 的集群 IP，每个 IP 协议族最多一个。第一项必须与 clusterIP 相同。"]
    externalIPs: ["Additional IP addresses on which nodes accept traffic for the Service. You must route them to a node yourself.", "额外的外部 IP，节点会接收发往这些地址的 Service 流量。需要自行把地址路由到节点。"]
    externalName: ["The DNS name that the Service's CNAME record points to. Requires type ExternalName.", "Service 的 CNAME 记录所指向的域名。type 必须为 ExternalName。"]
    externalTrafficPolicy: ["How nodes route external traffic: Cluster (to any ready pod) or Local (only to pods on the same node, which preserves the client's source IP). Defaults to Cluster.", "节点如何转发外部流量：Cluster（发往任意就绪的 Pod）或 Local（只发往本节点的 Pod，并保留客户端源 IP）。默认为 Cluster。"]
    internalTrafficPolicy: ["How nodes route traffic to the cluster IP: Cluster (to any ready pod) or Local (only to pods on the client's node, or dropped if there are none). Defaults to Cluster.", "节点如何转发发往集群 IP 的流量：Cluster（发往任意就绪的 Pod）或 Local（只发往客户端所在节点的 Pod，没有则丢弃）。默认为 Cluster。"]
    ipFamilies: ["The Service's IP families, IPv4 or IPv6, in the order of clusterIPs. Assigned automatically by default.", "Service 的 IP 协议族（IPv4、IPv6），顺序与 clusterIPs 对应。默认自动分配。"]
    ipFamilyPolicy: ["Whether the Service is dual-stack: SingleStack, PreferDualStack or RequireDualStack. Defaults to SingleStack.", "Service 的双栈策略：SingleStack、PreferDualStack 或 RequireDualStack。默认为 SingleStack。"]
    ports: ["The ports that the Service exposes.", "Service 暴露的端口。"]
    publishNotReadyAddresses: ["Whether to treat pods that are not ready as ready endpoints, for example for peer discovery in a StatefulSet. Defaults to false.", "是否把未就绪的 Pod 也作为就绪端点发布，常用于 StatefulSet 成员之间相互发现。默认为 false。"]
    selector: ["Routes traffic to pods that have all of these labels. Without a selector, you manage the EndpointSlices yourself.", "把流量转发给带有全部这些标签的 Pod。没有选择器时，需要自行管理 EndpointSlice。"]
    sessionAffinity: ["The session affinity: ClientIP sends each client's connections to the same pod, and None does not.", "会话亲和性：ClientIP 把同一客户端的连接发往同一个 Pod，None 表示不保持。"]
    type: ["How the Service is exposed: ClusterIP (inside the cluster), NodePort (also on a port of every node), LoadBalancer (also through an external load balancer) or ExternalName (a DNS CNAME record).", "Service 的暴露方式：ClusterIP（仅集群内部）、NodePort（另在每个节点上开放端口）、LoadBalancer（再加上外部负载均衡器）或 ExternalName（DNS CNAME 记录）。"]
    allocateLoadBalancerNodePorts: ["Whether to allocate node ports for a LoadBalancer Service. Defaults to true.", "是否为 LoadBalancer 类型的 Service 分配节点端口。默认为 true。"]
    healthCheckNodePort: ["The node port on which the load balancer checks whether a node has local endpoints. Only for type LoadBalancer with externalTrafficPolicy Local. Allocated automatically by default.", "负载均衡器用于检查节点上有无本地端点的端口。仅适用于 externalTrafficPolicy 为 Local 的 LoadBalancer Service。默认自动分配。"]
    loadBalancerClass: ["The load balancer implementation for a LoadBalancer Service. Defaults to the cloud provider's. It cannot be changed once set.", "LoadBalancer 类型的 Service 使用的负载均衡器实现。默认使用云厂商的实现。设置后不可修改。"]
    loadBalancerIP: ["Deprecated. The IP address to request for the load balancer, if the provider supports it.", "已弃用。为负载均衡器申请的 IP，需要提供方支持。"]
    loadBalancerSourceRanges: ["The client CIDR ranges that can access the load balancer, if the provider supports it. Defaults to all clients.", "允许访问负载均衡器的客户端网段，需要提供方支持。默认不限制。"]
    sessionAffinityConfig: ["The configuration of session affinity.", "会话亲和性的配置。"]
    trafficDistribution: ["A routing preference. The only value is PreferClose, which favors endpoints in the client's zone.", "流量分发偏好。唯一的可选值是 PreferClose，表示优先选择与客户端同一可用区的端点。"]
- types: [SessionAffinityConfig]
  fields:
    clientIP: ["The configuration of session affinity by client IP.", "基于客户端 IP 的会话亲和性配置。"]
- types: [ClientIPConfig]
  fields:
    timeoutSeconds: ["The session affinity timeout in seconds, from 1 to 86400. Defaults to 10800 (three hours).", "会话保持的超时秒数，范围为 1 到 86400。默认为 10800（3 小时）。"]
- types: [IngressLoadBalancerStatus, LoadBalancerStatus]
  fields:
    ingress: ["The load balancer's ingress points, to which clients send traffic.", "负载均衡器的入口地址，客户端应把流量发往这些地址。"]
- types: [IngressLoadBalancerIngress, LoadBalancerIngress]
  fields:
    hostname: ["The load balancer's DNS name, if it has one.", "负载均衡器的域名（如果有）。"]
    ip: ["The load balancer's IP address, if it has one.", "负载均衡器的 IP 地址（如果有）。"]
    ports: ["The status of each port.", "各端口的状态。"]
- types: [LoadBalancerIngress]
  fields:
    ipMode: ["How the load balancer delivers traffic: VIP (still addressed to this IP) or Proxy (addressed to a node or pod).", "负载均衡器转发流量的方式：VIP（目的地址仍是该 IP）或 Proxy（目的地址改为节点或 Pod）。"]
- types: [IngressPortStatus, PortStatus]
  fields:
    error: ["The error on this port, if any.", "该端口的错误（如果有）。"]
    port: ["The port number.", "端口号。"]
    protocol: ["The protocol of the port: TCP, UDP or SCTP.", "端口的协议：TCP、UDP 或 SCTP。"]
- types: [Endpoint]
  fields:
    addresses: ["The addresses of the endpoint, usually one pod IP.", "端点的地址，通常是一个 Pod IP。"]
    conditions: ["Whether the endpoint is ready, serving or terminating.", "端点的状况：是否就绪、是否可提供服务、是否正在终止。"]
    zone: ["The zone that the endpoint is in.", "端点所在的可用区。"]
    deprecatedTopology: ["Deprecated topology information from v1beta1. Use nodeName and zone instead.", "v1beta1 遗留的拓扑信息，已弃用。请改用 nodeName 和 zone。"]
    hints: ["Hints for topology-aware routing.", "拓扑感知路由的提示信息。"]
- types: [EndpointHints]
  fields:
    forZones: ["The zones whose traffic should go to this endpoint.", "应把流量发往该端点的可用区。"]
- types: [ForZone]
  fields:
    name: ["The name of the zone.", "可用区的名称。"]
- types: [EndpointPort]
  fields:
    name: ["The name of the port, which must match the name of the Service port.", "端口名称，必须与 Service 中的端口名称一致。"]
    port: ["The port number on the endpoint.", "端点上的端口号。"]
    appProtocol: ["A hint about the application protocol, such as http or kubernetes.io/h2c.", "端口使用的应用层协议，例如 http、kubernetes.io/h2c。"]
- types: [IngressClassParametersReference]
  fields:
    scope: ["The scope of the referenced object: Cluster or Namespace. Defaults to Cluster.", "被引用对象的作用域：Cluster 或 Namespace。默认为 Cluster。"]
- types: [EndpointSlice]
  fields:
    addressType: ["The type of all addresses in the slice: IPv4, IPv6 or FQDN. Immutable.", "分片中所有地址的类型：IPv4、IPv6 或 FQDN。创建后不可修改。"]
    endpoints: ["The endpoints in the slice, at most 1,000.", "分片中的端点，最多 1000 个。"]
- types: [EndpointSlice, EndpointSubset]
  fields:
    ports: ["The ports that each endpoint exposes.", "每个端点暴露的端口。"]
- types: [Endpoint, EndpointAddress]
  fields:
    hostname: ["The host name of the endpoint, used in DNS records.", "端点的主机名，用于 DNS 记录。"]
    nodeName: ["The node that hosts the endpoint.", "端点所在的节点。"]
    targetRef: ["The object that provides the endpoint, usually a pod.", "提供该端点的对象，通常是 Pod。"]
- types: [EndpointConditions]
  fields:
    ready: ["Whether the endpoint is ready for traffic and not terminating. Unset is treated as true.", "端点是否已就绪且未在终止。未设置时视为 true。"]
    serving: ["Whether the endpoint is ready for traffic, even if it is terminating.", "端点是否可提供服务，不考虑是否正在终止。"]
    terminating: ["Whether the endpoint is terminating. Unset is treated as false.", "端点是否正在终止。未设置时视为 false。"]
- types: [EndpointPort, NetworkPolicyPort, ServicePort]
  fields:
    protocol: ["The protocol of the port: TCP, UDP or SCTP.", "端口的协议：TCP、UDP 或 SCTP。"]
- types: [IngressSpec]
  fields:
    defaultBackend: ["The backend for requests that match no rule. Required if there are no rules.", "默认后端，处理未匹配任何规则的请求。没有 rules 时必填。"]
    ingressClassName: ["The IngressClass, which selects the controller that implements this Ingress. Defaults to the cluster's default IngressClass, if there is one.", "IngressClass 的名称，决定由哪个控制器实现该 Ingress。未设置时使用集群的默认 IngressClass（如果有）。"]
    rules: ["The host and path routing rules. Requests that match none go to the default backend.", "按域名和路径转发的路由规则。未匹配的请求交给默认后端。"]
    tls: ["The TLS certificates, selected by host name through SNI.", "TLS 证书配置，通过 SNI 按域名选择证书。"]
- types: [IngressBackend]
  fields:
    resource: ["Another resource in the same namespace to route to. Cannot be combined with service.", "作为后端的其他资源，须在同一命名空间中。不能与 service 同时设置。"]
    service: ["The Service and port to route to. Cannot be combined with resource.", "作为后端的 Service 及其端口。不能与 resource 同时设置。"]
- types: [IngressServiceBackend]
  fields:
    name: ["The name of a Service in the same namespace as the Ingress.", "Service 的名称，须与 Ingress 在同一命名空间中。"]
    port: ["The Service port, by name or number.", "Service 的端口，用名称或端口号指定。"]
- types: [ServiceBackendPort]
  fields:
    name: ["The name of the Service port. Cannot be combined with number.", "Service 端口的名称。不能与 number 同时设置。"]
    number: ["The number of the Service port. Cannot be combined with name.", "Service 的端口号。不能与 name 同时设置。"]
- types: [IngressTLS]
  fields:
    hosts: ["The host names that the certificate covers. They should match the hosts in the rules.", "证书适用的域名，应与规则中的 host 一致。"]
    secretName: ["The Secret in the same namespace that holds tls.crt and tls.key.", "同一命名空间中包含 tls.crt 和 tls.key 的 Secret。"]
- types: [IngressRule]
  fields:
    host: ["The host name to match. A wildcard such as *.example.com matches exactly one DNS label, and empty matches all hosts.", "要匹配的域名。*.example.com 这样的通配符只匹配一级子域名，为空则匹配所有域名。"]
    http: ["The HTTP paths of the host and their backends.", "该域名下的 HTTP 路径及其后端。"]
- types: [HTTPIngressRuleValue]
  fields:
    paths: ["The paths and their backends. The longest matching path wins, and Exact wins a tie with Prefix.", "路径及其后端。最长的匹配优先，长度相同时 Exact 优先于 Prefix。"]
- types: [HTTPIngressPath]
  fields:
    backend: ["The backend for matching requests.", "处理匹配请求的后端。"]
    path: ["The URL path to match. It must start with a slash.", "要匹配的 URL 路径，必须以 / 开头。"]
    pathType: ["How the path is matched: Exact (the whole path), Prefix (by path segment) or ImplementationSpecific (defined by the controller).", "路径的匹配方式：Exact（完全匹配）、Prefix（按路径段匹配前缀）或 ImplementationSpecific（由控制器决定）。"]
- types: [IngressStatus]
  fields:
    loadBalancer: ["The load balancer addresses at which the Ingress is reachable.", "可访问该 Ingress 的负载均衡器地址。"]
- types: [IngressClass]
  fields:
    spec: ["The controller and its parameters.", "控制器及其参数。"]
- types: [IngressClassSpec]
  fields:
    controller: ["The name of the controller, such as k8s.io/ingress-nginx. Immutable.", "控制器的名称，例如 k8s.io/ingress-nginx。创建后不可修改。"]
    parameters: ["A reference to a resource with additional configuration for the controller.", "对某个资源的引用，其中包含控制器的附加配置。"]
- types: [NetworkPolicySpec]
  fields:
    egress: ["The rules for outgoing traffic, which is allowed if it matches any of them. If policyTypes includes Egress, an empty list allows none.", "出站规则，流量匹配任意一条即放行。policyTypes 包含 Egress 时，列表为空表示不放行任何出站流量。"]
    ingress: ["The rules for incoming traffic, which is allowed if it matches any of them. An empty list allows none.", "入站规则，流量匹配任意一条即放行。列表为空表示不放行任何入站流量。"]
    podSelector: ["The pods that the policy applies to. An empty selector selects all pods in the namespace.", "策略适用的 Pod。空选择器表示命名空间中的所有 Pod。"]
    policyTypes: ["The directions that the policy restricts: Ingress, Egress or both. Defaults to Ingress, plus Egress if there are egress rules.", "策略限制的方向：Ingress、Egress 或同时限制。默认为 Ingress，有出站规则时再加上 Egress。"]
- types: [NetworkPolicyEgressRule, NetworkPolicyIngressRule]
  fields:
    ports: ["The allowed destination ports. Empty allows all ports.", "允许的目标端口。为空表示所有端口。"]
- types: [NetworkPolicyIngressRule]
  fields:
    from: ["The allowed sources. Traffic must match any one entry, and empty allows all sources.", "允许的来源，匹配任意一项即可。为空表示所有来源。"]
- types: [NetworkPolicyEgressRule]
  fields:
    to: ["The allowed destinations. Traffic must match any one entry, and empty allows all destinations.", "允许的目的地，匹配任意一项即可。为空表示所有目的地。"]
- types: [NetworkPolicyPort]
  fields:
    endPort: ["The last port of an inclusive range that starts at port, which must be a number.", "端口范围的结束端口（含）。范围从 port 开始，此时 port 必须是数字。"]
    port: ["The number or name of a port on the pod. If unset, all ports match.", "Pod 的端口号或端口名称。未设置时匹配所有端口。"]
- types: [NetworkPolicyPeer]
  fields:
    ipBlock: ["Selects an IP range. Cannot be combined with the selectors in the same entry.", "按 IP 网段选择。不能与选择器写在同一项中。"]
    namespaceSelector: ["Selects namespaces by label; an empty selector selects all. With podSelector in the same entry, both must match.", "按标签选择命名空间，空选择器表示全部。同一项中还有 podSelector 时，必须同时满足。"]
    podSelector: ["Selects pods by label in the policy's namespace, or in the namespaces that this entry's namespaceSelector selects.", "按标签选择策略所在命名空间中的 Pod。同一项中还有 namespaceSelector 时，则在其选中的命名空间中选择。"]
- types: [IPBlock]
  fields:
    cidr: ["The IP range in CIDR notation, such as 192.168.1.0/24.", "CIDR 格式的网段，例如 192.168.1.0/24。"]
    except: ["CIDR ranges to exclude. They must be within cidr.", "要排除的网段，必须在 cidr 范围内。"]
- types: [Endpoints]
  fields:
    subsets: ["Groups of addresses that share the same ports.", "按相同端口分组的地址集合。"]
- types: [EndpointSubset]
  fields:
    addresses: ["The addresses that are ready for traffic.", "已就绪、可以接收流量的地址。"]
    notReadyAddresses: ["The addresses that are not ready, for example because a readiness probe is failing.", "尚未就绪的地址，例如就绪探针未通过的 Pod。"]
- types: [EndpointAddress]
  fields:
    ip: ["The IP address.", "IP 地址。"]
- types: [ServicePort]
  fields:
    appProtocol: ["A hint about the application protocol, such as http or kubernetes.io/h2c.", "端口使用的应用层协议，例如 http、kubernetes.io/h2c。"]
    name: ["The name of the port, unique in the Service. Required if there is more than one port.", "端口名称，在 Service 内唯一。有多个端口时必填。"]
    nodePort: ["The port on every node for a NodePort or LoadBalancer Service. If unset, it is allocated from the node port range, 30000-32767 by default.", "NodePort 或 LoadBalancer 类型的 Service 在每个节点上开放的端口。未设置时自动分配，默认范围为 30000-32767。"]
    port: ["The port that the Service exposes on its cluster IP.", "Service 在集群 IP 上暴露的端口。"]
    targetPort: ["The number or name of the port on the pods that receives the traffic. Defaults to the value of port.", "Pod 上接收流量的端口号或端口名称。默认与 port 相同。"]
- types: [ServiceStatus]
  fields:
    loadBalancer: ["The status of the load balancer, including its external addresses.", "负载均衡器的状态，包括其外部地址。"]
