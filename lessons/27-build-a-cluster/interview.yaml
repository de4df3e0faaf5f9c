format: 1

questions:
  - id: prepare-containerd
    lesson: build-a-cluster
    step: runtime
    topics: [architecture]
    ask: {en: "How do you prepare containerd for kubeadm?", zh-Hans: "如何为 kubeadm 准备 containerd？"}
    answer:
      en: "I install the package and check config.toml, because some packages disable the CRI plugin. I usually generate the default configuration and set SystemdCgroup to true, since kubeadm gives the kubelet the systemd cgroup driver and the two have to match. Then I restart containerd, make sure that it starts at boot, and verify it with crictl info. I also turn on IP forwarding in a sysctl file."
      zh-Hans: "装好软件包后先检查 config.toml，因为有些软件包禁用了 CRI 插件。我一般会生成默认配置，再把 SystemdCgroup 设为 true：kubeadm 让 kubelet 使用 systemd cgroup 驱动，两边必须一致。然后重启 containerd，确认开机自启，并用 crictl info 验证。另外还要在 sysctl 配置文件里开启 IP 转发。"
    points:
      - {en: "The CRI plugin must be enabled.", zh-Hans: "必须启用 CRI 插件"}
      - {en: "The cgroup driver must match the kubelet's.", zh-Hans: "cgroup 驱动要与 kubelet 一致"}
      - {en: "Restart containerd, and verify it with crictl.", zh-Hans: "重启 containerd，并用 crictl 验证"}
    followUps:
      - ask:
          en: "Which result shows that the kubelet can talk to containerd?"
          zh-Hans: "哪个结果说明 kubelet 能与 containerd 通信？"
        right: {en: "crictl gets a response", zh-Hans: "crictl 得到了响应"}
        wrong:
          - {en: "systemd reports an active service", zh-Hans: "systemd 显示服务在运行"}
          - {en: "Docker runs a container", zh-Hans: "Docker 能运行容器"}
        explain:
          en: "Of these, only crictl uses the CRI."
          zh-Hans: "其中只有 crictl 使用 CRI。"
      - ask:
          en: "Why use the systemd cgroup driver on a host that runs systemd?"
          zh-Hans: "在运行 systemd 的主机上，为什么要用 systemd cgroup 驱动？"
        right: {en: "To have a single cgroup manager", zh-Hans: "让 cgroup 只有一个管理者"}
        wrong:
          - {en: "To start the runtime at boot", zh-Hans: "让运行时开机自启"}
          - {en: "To send logs to the journal", zh-Hans: "把日志写入 journal"}
        explain:
          en: "Two managers have different views of the resources, which can make a node unstable under load."
          zh-Hans: "两个管理者看到的资源状况不同，节点在高负载下可能不稳定。"
    next:
      ask: {en: "Would you change the cgroup driver on a node that runs pods?", zh-Hans: "你会在运行着 Pod 的节点上修改 cgroup 驱动吗？"}
      answer:
        en: "No. Existing pod sandboxes can fail afterward. I'd drain the node and replace it with one that has the new configuration."
        zh-Hans: "不会，已有的 Pod 沙箱可能因此出错。我会先排空节点，再换成使用新配置的节点。"

  - id: build-ha-control-plane
    lesson: build-a-cluster
    step: second
    topics: [architecture]
    ask: {en: "How do you build a highly available control plane?", zh-Hans: "如何搭建高可用控制平面？"}
    answer:
      en: "I put a TCP load balancer in front of three machines and make it the controlPlaneEndpoint. On the first, I run kubeadm init with upload-certs, and install a network add-on. The other two join as control plane nodes with the certificate key, which decrypts the shared CAs. With stacked etcd, each node has a member, so three tolerate one failure. All API servers serve requests, while the scheduler and the controller manager each elect a leader."
      zh-Hans: "我会在 3 台机器前面放一个四层负载均衡器，作为 controlPlaneEndpoint。在第一台上运行 kubeadm init 并上传证书，再安装网络插件。另外两台用证书密钥解密共用的 CA，作为控制平面节点加入。采用堆叠 etcd 时每个节点各有一个成员，3 个节点能容忍 1 个故障。API 服务器同时提供服务，调度器和控制器管理器则各自选主。"
    points:
      - {en: "A load balancer is the endpoint from the start.", zh-Hans: "一开始就把负载均衡器设为端点"}
      - {en: "Joining nodes need the shared certificates.", zh-Hans: "加入的节点需要共用的证书"}
      - {en: "Three etcd members tolerate one failure.", zh-Hans: "3 个 etcd 成员能容忍 1 个故障"}
      - {en: "The scheduler and the controller manager elect leaders.", zh-Hans: "调度器和控制器管理器需要选主"}
    followUps:
      - ask:
          en: "What does the certificate key do?"
          zh-Hans: "证书密钥有什么作用？"
        right: {en: "It decrypts the uploaded CAs", zh-Hans: "解密上传的 CA"}
        wrong:
          - {en: "It signs ServiceAccount tokens", zh-Hans: "签发 ServiceAccount 令牌"}
          - {en: "It authenticates workers", zh-Hans: "认证工作节点"}
        explain:
          en: "The bootstrap token can read the Secret kubeadm-certs, but the contents are encrypted with this key."
          zh-Hans: "引导令牌可以读取 Secret kubeadm-certs，但其中的内容是用这个密钥加密的。"
      - ask:
          en: "With stacked etcd, which member does an API server connect to?"
          zh-Hans: "采用堆叠 etcd 时，API 服务器连接哪个成员？"
        right: {en: "The one on its own node", zh-Hans: "本机上的成员"}
        wrong:
          - {en: "The current leader", zh-Hans: "当前的 Leader"}
          - {en: "Whichever the load balancer picks", zh-Hans: "负载均衡器选中的成员"}
        explain:
          en: "The load balancer is only in front of the API servers. Each of those uses its local member."
          zh-Hans: "负载均衡器只位于 API 服务器之前，各 API 服务器使用本机的成员。"
    next:
      ask: {en: "When would you choose external etcd?", zh-Hans: "什么时候会选择外部 etcd？"}
      answer:
        en: "When losing one machine shouldn't cost both an API server and an etcd member. The price is three more machines to run."
        zh-Hans: "不希望一台机器的故障同时损失 API 服务器和 etcd 成员时。代价是要多维护 3 台机器。"

  - id: replace-control-plane-node
    lesson: build-a-cluster
    step: replace
    topics: [architecture]
    ask: {en: "How do you replace a failed control plane node?", zh-Hans: "如何替换故障的控制平面节点？"}
    answer:
      en: "First I confirm that etcd still has a quorum, and take a snapshot. I remove the dead member with etcdctl, because it can block the join, and I delete the Node object. On a healthy node, I upload the certificates again and print a join command. I run it on the prepared machine with the control plane flag and the new key. Finally I check etcd's health and the load balancer's targets."
      zh-Hans: "先确认 etcd 仍有多数派，并做一次快照。失效的成员可能导致加入失败，所以要用 etcdctl 移除该成员，再删除 Node 对象。然后在健康的节点上重新上传证书、生成加入命令，到准备好的机器上带着控制平面参数和新密钥执行。最后检查 etcd 的健康状况和负载均衡器的后端。"
    points:
      - {en: "Remove the dead etcd member first.", zh-Hans: "先移除失效的 etcd 成员"}
      - {en: "Get a new certificate key and a token.", zh-Hans: "获取新的证书密钥和令牌"}
      - {en: "Join as a control plane node, and verify etcd.", zh-Hans: "作为控制平面节点加入，并验证 etcd"}
    followUps:
      - ask:
          en: "The failed node is the one that created the cluster. How does its replacement get in?"
          zh-Hans: "故障的正是当初创建集群的节点。替换的机器该如何进入集群？"
        right: {en: "It joins like any other", zh-Hans: "和其他节点一样加入"}
        wrong:
          - {en: "It initializes again", zh-Hans: "重新初始化"}
          - {en: "It restores a snapshot", zh-Hans: "从快照恢复"}
        explain:
          en: "The other nodes have all the data and keys. `kubeadm init` would create a different cluster."
          zh-Hans: "其他节点拥有全部数据和密钥。`kubeadm init` 会创建另一个集群。"
      - ask:
          en: "You deleted the old Node, but the join fails at check-etcd. Why?"
          zh-Hans: "旧的 Node 已删除，加入时却在 check-etcd 阶段失败。为什么？"
        right: {en: "The dead member is still listed", zh-Hans: "失效的成员仍在列表中"}
        wrong:
          - {en: "The bootstrap token has expired by now", zh-Hans: "引导令牌已经过期"}
          - {en: "The network add-on is missing", zh-Hans: "缺少网络插件"}
        explain:
          en: "etcd keeps its own list of members, apart from the Node objects."
          zh-Hans: "etcd 自己维护成员列表，与 Node 对象无关。"
    next:
      ask: {en: "What if two of the three nodes are lost for good?", zh-Hans: "如果 3 个节点中有 2 个彻底损坏呢？"}
      answer:
        en: "Without a quorum, etcd can't change its membership. I'd restore a snapshot as a new etcd cluster, and then add nodes to it."
        zh-Hans: "没有多数派，etcd 无法变更成员。我会用快照恢复出新的 etcd 集群，再逐个加入节点。"
