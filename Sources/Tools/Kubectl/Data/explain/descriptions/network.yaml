# Services, endpoints and Ingresses.
- types: [ServiceSpec]
  fields:
    allocateLoadBalancerNodePorts:
      en: Gives a LoadBalancer Service node ports too; true by default.
      zh-Hans: 同时为 LoadBalancer 类型的 Service 分配节点端口；默认为 true。
    healthCheckNodePort:
      en: With externalTrafficPolicy Local, the port where the load balancer asks if a node has endpoints.
      zh-Hans: externalTrafficPolicy 为 Local 时，负载均衡器通过此端口询问节点上有无端点。
    loadBalancerClass:
      en: The controller that is to provide the load balancer, if not the default one.
      zh-Hans: 不用默认实现时，由哪个控制器提供负载均衡器。
    loadBalancerIP:
      en: The address wished for the load balancer; deprecated.
      zh-Hans: 希望负载均衡器使用的地址；已弃用。
    loadBalancerSourceRanges:
      en: Only clients in these CIDR ranges may use the load balancer.
      zh-Hans: 只有这些 CIDR 网段的客户端可以访问负载均衡器。
    sessionAffinityConfig:
      en: The settings of sessionAffinity.
      zh-Hans: 会话亲和性的设置。
    trafficDistribution:
      en: PreferClose favours endpoints in the client's zone.
      zh-Hans: PreferClose 表示优先选择与客户端同一可用区的端点。
- types: [SessionAffinityConfig]
  fields:
    clientIP:
      en: The settings for keeping a client's address with one pod.
      zh-Hans: 把同一客户端地址固定到同一 Pod 的设置。
- types: [ClientIPConfig]
  fields:
    timeoutSeconds:
      en: How long an idle client keeps its pod; 10800 (three hours) by default.
      zh-Hans: 客户端空闲多少秒内仍固定到原 Pod；默认为 10800（三小时）。
- types: [IngressLoadBalancerStatus, LoadBalancerStatus]
  fields:
    ingress:
      en: The addresses at which traffic comes in.
      zh-Hans: 流量进入的地址。
- types: [IngressLoadBalancerIngress, LoadBalancerIngress]
  fields:
    hostname:
      en: The load balancer's DNS name, if it has one.
      zh-Hans: 负载均衡器的域名（如果有）。
    ip:
      en: The load balancer's IP address, if it has one.
      zh-Hans: 负载均衡器的 IP 地址（如果有）。
    ports:
      en: The state of each port.
      zh-Hans: 各端口的状态。
- types: [LoadBalancerIngress]
  fields:
    ipMode:
      en: VIP if packets reach nodes still addressed to this IP, Proxy if to a node or pod.
      zh-Hans: 数据包到达节点时目的地址仍是此 IP 则为 VIP，已换成节点或 Pod 的地址则为 Proxy。
- types: [IngressPortStatus, PortStatus]
  fields:
    error:
      en: The trouble with this port, if any.
      zh-Hans: 该端口出现的问题（如果有）。
    port:
      en: The number of the port.
      zh-Hans: 端口号。
    protocol:
      en: The protocol of the port.
      zh-Hans: 端口的协议。
- types: [Endpoint]
  fields:
    deprecatedTopology:
      en: A remnant of v1beta1; use nodeName and zone.
      zh-Hans: v1beta1 遗留的字段；请用 nodeName 和 zone。
    hints:
      en: Advice to kube-proxy on who should use this endpoint.
      zh-Hans: 提示 kube-proxy 该端点应由谁使用。
- types: [EndpointHints]
  fields:
    forZones:
      en: The zones whose clients should use it.
      zh-Hans: 哪些可用区的客户端应使用它。
- types: [ForZone]
  fields:
    name:
      en: A zone, as the nodes' labels name it.
      zh-Hans: 可用区的名称，与节点标签一致。
- types: [EndpointPort]
  fields:
    appProtocol:
      en: The protocol that the application speaks there, such as http.
      zh-Hans: 该端口上的应用层协议，例如 http。
- types: [IngressClassParametersReference]
  fields:
    scope:
      en: Cluster (the default), or Namespace for an object in a namespace.
      zh-Hans: Cluster（默认）；对象位于命名空间中时填 Namespace。
