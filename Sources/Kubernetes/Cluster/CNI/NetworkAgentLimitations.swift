import Getopt
import Messages

/// The settings of flannel, the CNI and kube-proxy that are not simulated.
package enum NetworkAgentLimitations {
  package static let tables: [LimitationTable] = [backends, flannel, plugins, modes, proxy]

  static let backends = LimitationTable(
    "flannel backends", prefix: Text("the flannel backend ", "flannel 后端 "),
    [
      .init(
        ["host-gw", "udp", "wireguard", "ipip", "ipsec", "alloc", "extension", "tencent-vpc"],
        real: Text(
          "flanneld would carry pod traffic that way; this cluster keeps using vxlan.",
          "真实的 flanneld 会改用这种方式转发 Pod 流量，本集群仍使用 vxlan。"),
        instead: Text(
          "To compare backends, use the worlds netlab-host-gw, netlab-udp and netlab-vxlan.",
          "要比较各种后端，请使用 netlab-host-gw、netlab-udp 和 netlab-vxlan 这几个 world。"))
    ])

  static let flannel = LimitationTable(
    "flannel settings", prefix: Text("the net-conf.json setting ", "net-conf.json 配置项 "),
    [
      .init(
        [
          "Network", "EnableNFTables", "EnableIPv6", "IPv6Network", "Backend.DirectRouting",
          "Backend.VNI", "Backend.Port", "Backend.MTU", "Backend.GBP", "Backend.Learning",
        ],
        real: Text(
          "flanneld would change its device, routes or rules; here they stay as they are.",
          "真实的 flanneld 会相应地修改设备、路由或规则，这里保持不变。"),
        instead: Text(
          "You can change them by hand with ip and iptables on a node.",
          "可以在节点上用 ip 和 iptables 手动修改。"))
    ])

  static let plugins = LimitationTable(
    "CNI plugins", prefix: Text("the CNI plugin ", "CNI 插件 "),
    [
      .init(
        ["bridge", "ptp", "macvlan", "ipvlan", "vlan", "host-device", "dummy", "tap", "loopback"],
        real: Text(
          "It would set up the network of new pods; here the cluster's own plugin still does.",
          "真实集群会用它为新 Pod 配置网络，这里仍由集群原有的插件配置。"),
        instead: Text(
          "The simulated plugins are flannel and, in the canal world, calico.",
          "已模拟的插件是 flannel，以及 canal world 中的 calico。"))
    ])

  static let modes = LimitationTable(
    "kube-proxy modes", prefix: Text("kube-proxy's mode ", "kube-proxy 的模式 "),
    [
      .init(
        ["ipvs", "nftables"],
        real: Text(
          "kube-proxy would program Services with it; here it keeps writing iptables rules.",
          "真实的 kube-proxy 会用它实现 Service，这里仍然写入 iptables 规则。"),
        instead: Text(
          "To see those rules, run iptables-save -t nat on a node.",
          "在节点上运行 iptables-save -t nat 可以查看这些规则。"))
    ])

  static let proxy = LimitationTable(
    "kube-proxy settings", prefix: Text("the kube-proxy setting ", "kube-proxy 配置项 "),
    FlagTables.settings["kube-proxy"].rows(
      instead: Text(
        "Here kube-proxy keeps kubeadm's defaults. To see its rules, run iptables-save on a node.",
        "这里的 kube-proxy 始终使用 kubeadm 的默认配置。在节点上运行 iptables-save 可以查看其规则。")))
}
