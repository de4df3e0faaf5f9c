format: 1

questions:
  # https://kubernetes.io/docs/reference/access-authn-authz/certificate-signing-requests/ and
  # https://kubernetes.io/docs/concepts/security/hardening-guide/authentication-mechanisms/
  - id: access-for-a-new-engineer
    lesson: cluster-maintenance
    step: request
    topics: [certificates, rbac]
    ask: {en: "How do you give a new engineer access to a cluster with a client certificate?", zh-Hans: 怎样用客户端证书给新同事开通集群访问？}
    answer:
      en: They generate a private key and a request, with their username as the CN and their groups as O. That goes into a CertificateSigningRequest. I check the subject and approve it, and the controller manager signs it with the cluster CA. They put the certificate and key in a kubeconfig, and I grant permissions with RBAC. Certificates can't be revoked, so I keep them short-lived. In production I'd rather use OIDC.
      zh-Hans: 对方先生成私钥和证书请求，CN 是用户名，O 是用户组，再通过 CertificateSigningRequest 提交。我核对主体后批准，控制器管理器用集群 CA 签发证书。对方把证书和私钥写进 kubeconfig，我再用 RBAC 授权。证书无法吊销，所以有效期要短。生产环境我更倾向于用 OIDC。
    points:
      - {en: The certificate's CN and O are the username and groups., zh-Hans: 证书的 CN 和 O 是用户名和用户组}
      - {en: "A CSR is approved, then signed with the cluster CA.", zh-Hans: CSR 先批准，再由集群 CA 签发}
      - {en: Permissions come separately from RBAC., zh-Hans: 权限另由 RBAC 授予}
      - {en: A certificate can't be revoked., zh-Hans: 证书无法吊销}
    followUps:
      - ask: {en: "Where does the API server get the engineer's username?", zh-Hans: API 服务器从哪里得到这位同事的用户名？}
        step: shared-file
        right: {en: The certificate's subject, zh-Hans: 证书的主体}
        wrong:
          - {en: The name of the kubeconfig entry, zh-Hans: kubeconfig 条目的名字}
          - {en: A User object that approval creates, zh-Hans: 批准时创建的 User 对象}
        explain: {en: "There's no User object, and kubectl doesn't send the entry's name.", zh-Hans: Kubernetes 没有 User 对象，kubectl 也不会发送条目的名字。}
      - ask: {en: "The certificate is issued, and no binding names the user or their groups. What does `kubectl get pods` return?", zh-Hans: "证书已签发，但没有绑定提到该用户或其用户组。`kubectl get pods` 会返回什么？"}
        lesson: access-control
        step: two-errors
        right: Forbidden
        wrong: [Unauthorized, {en: The list of pods, zh-Hans: Pod 列表}]
        explain: {en: "The certificate authenticates the user, but approving it grants nothing.", zh-Hans: 证书能通过认证，但批准证书并不授予权限。}
      - ask: {en: "The engineer leaves, and you delete their CSR. When does the certificate stop authenticating?", zh-Hans: 这位同事离职，你删除了对应的 CSR。证书什么时候无法再通过认证？}
        step: lost-laptop
        right: {en: When it expires, zh-Hans: 证书过期时}
        wrong:
          - {en: "As soon as it's deleted", zh-Hans: "删除之后立即"}
          - {en: At the API server's next restart, zh-Hans: API 服务器下次重启时}
        explain: {en: "The API server checks the signature and dates, not the CSR. Remove the user's bindings instead.", zh-Hans: API 服务器检查的是签名和有效期，不是 CSR。应该删除该用户的绑定。}
    next:
      ask: {en: "What would you give a CI pipeline instead?", zh-Hans: 换成 CI 流水线，你会给什么凭据？}
      answer:
        en: A ServiceAccount with a narrow role and a short-lived token from `kubectl create token`. Deleting the ServiceAccount invalidates its tokens.
        zh-Hans: 一个权限很小的 ServiceAccount，加上用 `kubectl create token` 签发的短期令牌。删除 ServiceAccount 后，令牌就会失效。

  # https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - id: expired-cluster-certificates
    lesson: cluster-maintenance
    step: renew
    topics: [certificates]
    ask: {en: "A year after `kubeadm init`, kubectl reports an expired certificate. What do you do?", zh-Hans: "`kubeadm init` 一年之后，kubectl 报告证书已过期。你会怎么处理？"}
    answer:
      en: kubeadm's certificates last a year, so I confirm it with `kubeadm certs check-expiration`. On each control plane node I run `kubeadm certs renew all`, which signs new ones with the same CA. Then I restart the static pods by moving their manifests away and back, and I replace my copy of `admin.conf`. Kubelets rotate their own client certificates. An upgrade renews the control plane's too, so regular upgrades and an expiry alert prevent this.
      zh-Hans: kubeadm 的证书有效期是一年，我先用 `kubeadm certs check-expiration` 确认。然后在每个控制平面节点上执行 `kubeadm certs renew all`，用原来的 CA 签发新证书。接着把清单移走再移回，重启静态 Pod，并替换我那份 `admin.conf`。kubelet 会自己轮换客户端证书。升级时也会续期，所以定期升级加上到期告警就能预防。
    points:
      - {en: Check and renew with `kubeadm certs` on each control plane node., zh-Hans: 在每个控制平面节点上用 `kubeadm certs` 检查并续期}
      - {en: The CA stays the same., zh-Hans: CA 保持不变}
      - {en: Restart the static pods., zh-Hans: 重启静态 Pod}
      - {en: Replace copies of `admin.conf`., zh-Hans: 替换 `admin.conf` 的副本}
    followUps:
      - ask: {en: "What makes the scheduler load its renewed certificate?", zh-Hans: 怎样让调度器加载续期后的证书？}
        step: reload
        right: {en: Moving its manifest away and back, zh-Hans: 把清单移走再移回}
        wrong:
          - {en: Restarting the kubelet, zh-Hans: 重启 kubelet}
          - {en: Deleting its pod with kubectl, zh-Hans: 用 kubectl 删除其 Pod}
          - {en: "Nothing, because kubeadm restarts it", zh-Hans: 不用操作，kubeadm 会自动重启}
        explain: {en: "Renewal only writes files, and neither a kubelet restart nor deleting the mirror pod stops the container.", zh-Hans: 续期只写文件，重启 kubelet 或删除镜像 Pod 都不会停止容器。}
      - ask: {en: "What do healthy workers need after `kubeadm certs renew all`?", zh-Hans: "执行 `kubeadm certs renew all` 之后，正常的工作节点需要做什么？"}
        step: other-certificates
        right: {en: "No action on your part", zh-Hans: "什么都不用做"}
        wrong:
          - {en: A copy of the new CA certificate, zh-Hans: 复制新的 CA 证书}
          - {en: To join the cluster again, zh-Hans: 重新加入集群}
        explain: {en: "The CA hasn't changed, and kubelets rotate their own client certificates.", zh-Hans: CA 没有变，kubelet 也会自己轮换客户端证书。}
      - ask: {en: "The control plane works again, but your laptop's copy of `admin.conf` gets Unauthorized. Why?", zh-Hans: "控制平面已恢复，但笔记本上那份 `admin.conf` 仍返回 Unauthorized。为什么？"}
        step: reload
        right: {en: It still embeds the expired certificate, zh-Hans: 里面还是过期的证书}
        wrong:
          - {en: Renewal revoked it, zh-Hans: 续期时被吊销了}
          - {en: Renewal reset the RBAC bindings, zh-Hans: 续期重置了 RBAC 绑定}
        explain: {en: "kubeadm rewrote only the file on the node. Copy it again.", zh-Hans: kubeadm 只改写了节点上的文件，需要重新复制。}
    next:
      ask: {en: "Is the application down while those certificates are expired?", zh-Hans: 证书过期期间，应用会中断吗？}
      answer:
        en: Usually not at first. Running pods keep serving, but nothing can be deployed, scaled or rescheduled, and anything that calls the API fails.
        zh-Hans: 一开始通常不会。运行中的 Pod 继续提供服务，但无法部署、扩缩容或重新调度，所有调用 API 的程序也会失败。

  # https://kubernetes.io/docs/reference/using-api/deprecation-guide/
  - id: prepare-for-a-removed-api
    lesson: cluster-maintenance
    step: removal
    topics: [upgrades, manifests]
    ask: {en: "The next Kubernetes release removes an API version that you use. What breaks, and how do you prepare?", zh-Hans: 下一个 Kubernetes 版本会移除你正在用的 API 版本。会有什么影响？怎么准备？}
    answer:
      en: Stored objects survive, because the API server serves them in the newer version. What breaks is anything that still asks for the old one, such as manifests, charts and controllers. Before the upgrade, I read the migration guide, search our repositories, and watch for deprecation warnings. Then I move each file to the new version and test it with a server-side dry run, since fields can change along with `apiVersion`.
      zh-Hans: 已存储的对象不受影响，API 服务器会用新版本提供这些对象。出问题的是仍在请求旧版本的清单、Chart 和控制器。升级之前，我会读迁移指南，搜索代码仓库，并留意弃用警告。然后把文件逐个迁到新版本，用服务端试运行验证，因为除了 `apiVersion`，字段也可能变化。
    points:
      - {en: Stored objects are served in the new version., zh-Hans: 已存储的对象以新版本提供}
      - {en: Manifests and clients that use the old version fail., zh-Hans: 使用旧版本的清单和客户端会失败}
      - {en: Find them before the upgrade., zh-Hans: 升级之前就要找出来}
      - {en: Fields can change too., zh-Hans: 字段也可能变化}
    followUps:
      - ask: {en: "An Ingress was created with the beta version. What happens to it when an upgrade removes that version?", zh-Hans: 某个 Ingress 是用 beta 版本创建的。升级移除该版本后，这个 Ingress 会怎样？}
        right: {en: It's served as v1, zh-Hans: 以 v1 继续提供}
        wrong:
          - {en: "It's deleted by the upgrade", zh-Hans: "在升级过程中被删除"}
          - {en: It's unreadable until you recreate it, zh-Hans: 重建之前无法读取}
        explain: {en: "The API server converts stored objects. Only requests for the old version fail.", zh-Hans: API 服务器会转换已存储的对象，只有请求旧版本才会失败。}
      - ask: {en: "`kubectl get -o yaml` shows the new `apiVersion` on every object. What does that prove about your manifests?", zh-Hans: "`kubectl get -o yaml` 显示所有对象都是新的 `apiVersion`。这能说明你的清单是什么情况？"}
        right: {en: "It proves nothing about them", zh-Hans: "什么都说明不了"}
        wrong:
          - {en: They're all migrated, zh-Hans: 已全部迁移}
          - {en: kubectl will convert them when you apply, zh-Hans: 应用时 kubectl 会自动转换}
        explain: {en: "You get the version that kubectl asked for, whichever one created the object.", zh-Hans: 返回的是 kubectl 请求的版本，与创建对象时用的版本无关。}
      - ask: {en: "You change only the `apiVersion` of a beta Ingress manifest to v1. What happens when you apply it?", zh-Hans: "只把 beta 版 Ingress 清单的 `apiVersion` 改成 v1，应用时会怎样？"}
        step: migrate
        right: {en: "The server rejects the old fields", zh-Hans: "服务端拒绝旧字段"}
        wrong:
          - {en: The server translates the old fields, zh-Hans: 服务端自动转换旧字段}
          - {en: It works with a warning, zh-Hans: 成功，但有警告}
        explain: {en: "v1 has different backend fields, and it requires `pathType`.", zh-Hans: "v1 的后端字段不同，而且必须有 `pathType`。"}
    next:
      ask: {en: "Can a stable API such as `apps/v1` be removed?", zh-Hans: "`apps/v1` 这样的稳定 API 会被移除吗？"}
      answer:
        en: Not within Kubernetes 1.x. A stable version can be deprecated, but only alpha and beta versions are removed.
        zh-Hans: 在 Kubernetes 1.x 内不会。稳定版本可以被弃用，但只有 alpha 和 beta 版本会被移除。

  # https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
  - id: upgrade-a-kubeadm-cluster
    lesson: cluster-maintenance
    step: apply
    topics: [upgrades, draining]
    ask: {en: "Walk me through upgrading a kubeadm cluster.", zh-Hans: 讲一讲 kubeadm 集群的升级过程。}
    answer:
      en: I read the release notes, check for removed APIs and snapshot etcd. On the first control plane node, I install the new kubeadm and run `upgrade plan` and `upgrade apply`, which replaces the static pods and add-ons. Every other node gets the new kubeadm and `upgrade node`, control plane nodes first. The kubelets are separate. One node at a time, I drain it, install the package, restart the kubelet and uncordon. I repeat all that for each minor version.
      zh-Hans: 先读发布说明，检查被移除的 API，给 etcd 做快照。在第一个控制平面节点上安装新的 kubeadm，执行 `upgrade plan` 和 `upgrade apply`，替换静态 Pod 和插件。其他节点安装新的 kubeadm 后执行 `upgrade node`，控制平面节点优先。kubelet 要单独升级：逐个节点排空、安装软件包、重启、恢复调度。每个次要版本都要这样走一遍。
    points:
      - {en: Check for removed APIs and back up etcd., zh-Hans: 检查被移除的 API，备份 etcd}
      - {en: "Upgrade kubeadm, then the control plane.", zh-Hans: 先升级 kubeadm，再升级控制平面}
      - {en: "Drain each node, upgrade and restart its kubelet, and uncordon it.", zh-Hans: 逐个节点排空、升级并重启 kubelet、恢复调度}
      - {en: Go one minor version at a time., zh-Hans: 每次只升一个次要版本}
    followUps:
      - ask: {en: "Which kubelets does `kubeadm upgrade apply` upgrade?", zh-Hans: "`kubeadm upgrade apply` 会升级哪些 kubelet？"}
        right: {en: "None of the cluster's kubelets", zh-Hans: "一个都不升级"}
        wrong:
          - {en: Only the one on that node, zh-Hans: 只升级本节点的}
          - {en: "All of them, in a rolling update", zh-Hans: 全部滚动升级}
        explain: {en: "The kubelet is a system package, which you install and restart on each node.", zh-Hans: kubelet 是系统软件包，要在每个节点上自行安装并重启。}
      - ask: {en: "Which kubeadm command upgrades a worker?", zh-Hans: 升级工作节点用哪条 kubeadm 命令？}
        step: worker
        right: "`upgrade node`"
        wrong: ["`upgrade apply`", "`join`"]
        explain: {en: "`upgrade apply` runs once, on the first control plane node.", zh-Hans: "`upgrade apply` 只在第一个控制平面节点上执行一次。"}
      - ask: {en: "What happens to application pods while the only API server restarts?", zh-Hans: 唯一的 API 服务器重启期间，应用的 Pod 会怎样？}
        right: {en: They keep serving traffic, zh-Hans: 继续处理流量}
        wrong:
          - {en: "They're restarted along with it", zh-Hans: "随之一起被重启"}
          - {en: Their Services become unreachable, zh-Hans: 对应的 Service 无法访问}
        explain: {en: "Containers and Service rules are on the nodes. It's the drains that move pods.", zh-Hans: 容器和 Service 规则都在节点上。让 Pod 迁移的是排空操作。}
    next:
      ask: {en: "How do you keep an application available through the drains?", zh-Hans: 排空节点期间，怎样保证应用可用？}
      answer:
        en: I run several replicas on different nodes, with readiness probes and a PodDisruptionBudget that allows one disruption. The other nodes need room for the evicted pods.
        zh-Hans: 在不同节点上运行多个副本，配好就绪探针，再加一个允许中断一个 Pod 的 PodDisruptionBudget。其他节点还要有容量接收被驱逐的 Pod。

  # https://kubernetes.io/releases/version-skew-policy/
  - id: version-skew-rules
    lesson: cluster-maintenance
    step: skew
    topics: [upgrades]
    ask: {en: "Do all the components of a cluster have to run the same version?", zh-Hans: 集群的所有组件必须是同一个版本吗？}
    answer:
      en: No. The version skew policy measures them against the API server. Kubelets and kube-proxy can be up to three minor versions older, and the scheduler and controller manager one. None of those may be newer. kubectl can be one minor version off in either direction. That's why you upgrade the API server first, without skipping a minor version, and can then take your time with the nodes.
      zh-Hans: 不必。版本偏差策略以 API 服务器为基准：kubelet 和 kube-proxy 最多低 3 个次要版本，调度器和控制器管理器最多低 1 个，这些组件都不能更高。kubectl 可以高或低 1 个次要版本。所以要先升级 API 服务器，不能跳过次要版本，之后节点可以慢慢升级。
    points:
      - {en: A kubelet can be three minor versions older than the API server., zh-Hans: kubelet 最多可比 API 服务器低 3 个次要版本}
      - {en: Only kubectl may be newer., zh-Hans: 只有 kubectl 可以更高}
      - {en: The API server goes first and can't skip a minor version., zh-Hans: 先升级 API 服务器，且不能跳过次要版本}
    followUps:
      - ask: {en: "The API server runs 1.35. Which of these kubelets is supported?", zh-Hans: API 服务器是 1.35。下面哪个版本的 kubelet 受支持？}
        right: "v1.32"
        wrong: ["v1.36", "v1.31"]
        explain: {en: "A kubelet may be three minor versions older, but never newer.", zh-Hans: kubelet 最多可以低 3 个次要版本，但不能更高。}
      - ask: {en: "How does a control plane get from 1.33 to 1.36?", zh-Hans: 控制平面怎样从 1.33 升到 1.36？}
        right: {en: Through 1.34 and 1.35, zh-Hans: 依次经过 1.34 和 1.35}
        wrong:
          - {en: "Directly, since three versions are allowed", zh-Hans: 直接升级，因为允许相差三个版本}
          - {en: By upgrading the kubelets first, zh-Hans: 先升级 kubelet}
        explain: {en: "The three versions are how far a kubelet may lag. The API server moves one minor version at a time.", zh-Hans: 三个版本指的是 kubelet 可以落后多少。API 服务器每次只能升一个次要版本。}
      - ask: {en: "Whose version does `kubectl get nodes` show?", zh-Hans: "`kubectl get nodes` 显示的是谁的版本？"}
        step: apply
        right: {en: Each kubelet's, zh-Hans: 各节点的 kubelet}
        wrong:
          - {en: The API server's, zh-Hans: API 服务器}
          - {en: kubeadm's, zh-Hans: kubeadm}
        explain: {en: "Use `kubectl version` for the API server.", zh-Hans: "API 服务器的版本要用 `kubectl version` 查看。"}
    next:
      ask: {en: "Your kubelets are already three minor versions behind. What does that mean for the next upgrade?", zh-Hans: kubelet 已经落后 3 个次要版本，这对下一次升级有什么影响？}
      answer:
        en: I have to upgrade the kubelets first, at most to the API server's current version. Otherwise the control plane's upgrade would leave them four behind.
        zh-Hans: 必须先升级 kubelet，最高升到 API 服务器当前的版本。否则控制平面升级后，kubelet 就会落后 4 个版本。
