extension FieldTables {
  /// Services, endpoints and Ingresses.
  static let network = """
    # ServiceSpec
    allocateLoadBalancerNodePorts | Gives a LoadBalancer Service node ports too; true by default. | 同时为 LoadBalancer 类型的 Service 分配节点端口；默认为 true。
    healthCheckNodePort | With externalTrafficPolicy Local, the port where the load balancer asks if a node has endpoints. | externalTrafficPolicy 为 Local 时，负载均衡器通过此端口询问节点上有无端点。
    loadBalancerClass | The controller that is to provide the load balancer, if not the default one. | 不用默认实现时，由哪个控制器提供负载均衡器。
    loadBalancerIP | The address wished for the load balancer; deprecated. | 希望负载均衡器使用的地址；已弃用。
    loadBalancerSourceRanges | Only clients in these CIDR ranges may use the load balancer. | 只有这些 CIDR 网段的客户端可以访问负载均衡器。
    sessionAffinityConfig | The settings of sessionAffinity. | 会话亲和性的设置。
    trafficDistribution | PreferClose favours endpoints in the client's zone. | PreferClose 表示优先选择与客户端同一可用区的端点。
    # SessionAffinityConfig
    clientIP | The settings for keeping a client's address with one pod. | 把同一客户端地址固定到同一 Pod 的设置。
    # ClientIPConfig
    timeoutSeconds | How long an idle client keeps its pod; 10800 (three hours) by default. | 客户端空闲多少秒内仍固定到原 Pod；默认为 10800（三小时）。
    # IngressLoadBalancerStatus LoadBalancerStatus
    ingress | The addresses at which traffic comes in. | 流量进入的地址。
    # IngressLoadBalancerIngress LoadBalancerIngress
    hostname | The load balancer's DNS name, if it has one. | 负载均衡器的域名（如果有）。
    ip | The load balancer's IP address, if it has one. | 负载均衡器的 IP 地址（如果有）。
    ports | The state of each port. | 各端口的状态。
    # LoadBalancerIngress
    ipMode | VIP if packets reach nodes still addressed to this IP, Proxy if to a node or pod. | 数据包到达节点时目的地址仍是此 IP 则为 VIP，已换成节点或 Pod 的地址则为 Proxy。
    # IngressPortStatus PortStatus
    error | The trouble with this port, if any. | 该端口出现的问题（如果有）。
    port | The number of the port. | 端口号。
    protocol | The protocol of the port. | 端口的协议。
    # Endpoint
    deprecatedTopology | A remnant of v1beta1; use nodeName and zone. | v1beta1 遗留的字段；请用 nodeName 和 zone。
    hints | Advice to kube-proxy on who should use this endpoint. | 提示 kube-proxy 该端点应由谁使用。
    # EndpointHints
    forZones | The zones whose clients should use it. | 哪些可用区的客户端应使用它。
    # ForZone
    name | A zone, as the nodes' labels name it. | 可用区的名称，与节点标签一致。
    # EndpointPort
    appProtocol | The protocol that the application speaks there, such as http. | 该端口上的应用层协议，例如 http。
    # IngressClassParametersReference
    scope | Cluster (the default), or Namespace for an object in a namespace. | Cluster（默认）；对象位于命名空间中时填 Namespace。
    """
}
