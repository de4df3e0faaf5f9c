format: 1
lesson: cluster-maintenance

worlds:
  small: {nodes: 1, age: 5}
  previous: {name: kubeadm, kubernetes: "1.35"}

questions:
  - id: kubeconfig-entry-name
    step: shared-file
    vars: {entry: [auditor, viewer, intern], name: [ana, raj, lee], group: [support, testers]}
    world: small
    before:
      - &key openssl req -new -newkey rsa:2048 -nodes -keyout user.key -out user.csr -subj /CN=<name>/O=<group>
      - &request |-
        kubectl create -f - <<EOF
        apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata: {name: access}
        spec:
          request: $(base64 -w0 user.csr)
          signerName: kubernetes.io/kube-apiserver-client
          usages: [client auth]
        EOF
      - &approve kubectl certificate approve access; sleep 2
      - &save kubectl get csr access -o jsonpath={.status.certificate} | base64 -d > user.crt
      - &user kubectl config set-credentials <entry> --client-certificate=user.crt --client-key=user.key
    form: word
    ask:
      en: A kubeconfig's user entry is named `<entry>`. Its client certificate has the subject `O=<group>, CN=<name>`. Which username does the API server see?
      zh-Hans: kubeconfig 中的用户条目名为 `<entry>`，其客户端证书的主体是 `O=<group>, CN=<name>`。API 服务器看到的用户名是什么？
    answer: {output: "kubectl --user <entry> auth whoami -o jsonpath={.status.userInfo.username}"}
    wrong: [<entry>, <group>]
    explain:
      en: The certificate's `CN` is the username, and each `O` is a group. The entry's name never leaves the file.
      zh-Hans: 证书的 `CN` 是用户名，每个 `O` 是一个用户组。条目的名字只在文件内部使用。

  - id: set-context-does-not-switch
    step: context
    vars: {first: [staging, testing], second: [billing, search]}
    world: small
    before: kubectl config set-context --current --namespace=<first>
    form: word
    ask:
      en: Your current context's namespace is `<first>`. You create another context with `kubectl config set-context work --namespace=<second>`. Which namespace does a plain `kubectl get pods` use now?
      zh-Hans: 当前上下文的命名空间是 `<first>`。你用 `kubectl config set-context work --namespace=<second>` 新建了一个上下文。现在不带参数的 `kubectl get pods` 使用哪个命名空间？
    run: kubectl config set-context work --namespace=<second>
    answer: {output: "kubectl config view --minify -o jsonpath={.contexts[0].context.namespace}"}
    wrong: [<second>, default, work]
    explain:
      en: "`set-context` only writes an entry. `use-context` changes the current context."
      zh-Hans: "`set-context` 只写入条目，`use-context` 才会切换当前上下文。"

  - id: csr-without-a-signer
    step: approve
    vars: {name: [ana, raj, lee], group: [support, testers]}
    world: small
    before: [*key, *request, stop kube-controller-manager]
    form: choice
    ask:
      en: kube-controller-manager is down. You run `kubectl certificate approve` on <name>'s pending request for a client certificate. What happens to the request?
      zh-Hans: kube-controller-manager 已停止。你对 <name> 待批准的客户端证书请求执行了 `kubectl certificate approve`。这个请求会怎样？
    run: *approve
    choices:
      - text: {en: It stays Pending, zh-Hans: 仍是 Pending}
        when: [{output: kubectl get csr access, contains: Pending}]
      - text: {en: "It's approved, but has no certificate", zh-Hans: 已批准，但没有证书}
        when: [{output: kubectl get csr access, contains: Approved}, {object: csr/access, path: .status.certificate, exists: false}]
      - text: {en: The certificate is issued as usual, zh-Hans: 照常签发证书}
        when: [{output: kubectl get csr access, contains: Issued}]
    explain:
      en: Approval only sets a condition. The signing controller in kube-controller-manager issues the certificate.
      zh-Hans: 批准只是设置一个状态条件，证书由 kube-controller-manager 中的签名控制器签发。

  - id: stop-a-leaked-certificate
    step: lost-laptop
    vars: {entry: [laptop, work], name: [ana, raj, lee], group: [support, testers]}
    world: small
    before: [*key, *request, *approve, *save, *user, kubectl create rolebinding readers --clusterrole=view --group=<group>]
    form: choice
    ask:
      en: The key of the certificate `O=<group>, CN=<name>` was stolen. A RoleBinding lets the group `<group>` list pods. What stops the thief from listing them?
      zh-Hans: 证书 `O=<group>, CN=<name>` 的私钥被盗。有一个 RoleBinding 允许用户组 `<group>` 列出 Pod。怎样才能阻止盗用者列出 Pod？
    reach: [{output: kubectl --user <entry> get pods, contains: rror}]
    choices:
      - text: {en: Deleting the CertificateSigningRequest, zh-Hans: 删除 CertificateSigningRequest}
        run: kubectl delete csr access
      - text: {en: Deleting the RoleBinding, zh-Hans: 删除 RoleBinding}
        run: kubectl delete rolebinding readers
      - text: {en: Issuing a new certificate for the same name, zh-Hans: 用同一个名字签发新证书}
        run: [kubectl delete csr access, "openssl req -new -newkey rsa:2048 -nodes -keyout new.key -out user.csr -subj /CN=<name>/O=<group>", *request, *approve]
    explain:
      en: Kubernetes can't revoke a certificate. It authenticates until it expires, so all you can remove is its permissions.
      zh-Hans: Kubernetes 不能吊销证书。证书过期之前一直能通过认证，你只能收回权限。

  - id: token-of-a-deleted-account
    step: token
    vars: {account: [runner, deployer], hours: [8, 12, 24]}
    world: small
    before:
      - kubectl create serviceaccount <account>
      - kubectl create rolebinding <account> --clusterrole=view --serviceaccount=default:<account>
      - kubectl config set-credentials ci --token=$(kubectl create token <account> --duration=<hours>h)
    form: choice
    ask:
      en: A pipeline lists pods with a new <hours>-hour token of the ServiceAccount `<account>`. You delete the ServiceAccount but keep its RoleBinding. What does the pipeline get a minute later?
      zh-Hans: 流水线用 ServiceAccount `<account>` 刚签发的 <hours> 小时令牌列出 Pod。你删除了该 ServiceAccount，但保留了 RoleBinding。一分钟后流水线会得到什么？
    run: [kubectl delete serviceaccount <account>, sleep 60]
    choices:
      - {text: Unauthorized, synonyms: ["401"], when: [{output: kubectl --user ci get pods, contains: Unauthorized}]}
      - {text: Forbidden, synonyms: ["403"], when: [{output: kubectl --user ci get pods, contains: Forbidden}]}
      - {text: {en: The list of pods, zh-Hans: Pod 列表}, when: [{not: [{output: kubectl --user ci get pods, contains: rror}]}]}
    explain:
      en: A token is valid only while its ServiceAccount exists, so authentication fails before RBAC is consulted.
      zh-Hans: 令牌只在 ServiceAccount 存在时有效，所以请求在认证阶段就失败了，轮不到 RBAC。

  - id: what-renew-all-renews
    step: renew
    world: previous
    before:
      - "echo 'ssh $1 openssl x509 -noout -enddate -in $2' > end.sh"
      - sh end.sh control-plane /etc/kubernetes/pki/apiserver.crt > apiserver.end
      - sh end.sh control-plane /etc/kubernetes/pki/etcd/server.crt > etcd.end
      - sh end.sh control-plane /etc/kubernetes/pki/ca.crt > ca.end
      - sh end.sh node-1 /var/lib/kubelet/pki/kubelet-client-current.pem > kubelet.end
    form: choices
    ask:
      en: You run `kubeadm certs renew all` on the control plane node. Which certificates get a new expiration date?
      zh-Hans: 在控制平面节点上执行 `kubeadm certs renew all` 之后，哪些证书的到期日期会更新？
    run: ssh control-plane kubeadm certs renew all
    choices:
      - text: {en: The API server's, zh-Hans: API 服务器的证书}
        right: true
        when: [{lines: sh end.sh control-plane /etc/kubernetes/pki/apiserver.crt | cat - apiserver.end | uniq, equals: 2}]
      - text: {en: etcd's, zh-Hans: etcd 的证书}
        right: true
        when: [{lines: sh end.sh control-plane /etc/kubernetes/pki/etcd/server.crt | cat - etcd.end | uniq, equals: 2}]
      - text: {en: The cluster CA's, zh-Hans: 集群 CA 的证书}
        when: [{lines: sh end.sh control-plane /etc/kubernetes/pki/ca.crt | cat - ca.end | uniq, equals: 2}]
      - text: {en: The kubelets', zh-Hans: 各 kubelet 的证书}
        when: [{lines: sh end.sh node-1 /var/lib/kubelet/pki/kubelet-client-current.pem | cat - kubelet.end | uniq, equals: 2}]
    explain:
      en: kubeadm signs new control plane certificates with the existing CA. Each kubelet rotates its own client certificate.
      zh-Hans: kubeadm 用现有的 CA 为控制平面签发新证书。kubelet 的客户端证书由各 kubelet 自己轮换。

  - id: restart-after-renewal
    step: reload
    vars: {component: [kube-scheduler, kube-controller-manager]}
    world: previous
    before: ssh control-plane crictl ps -q --name <component> > before.txt
    form: choice
    ask:
      en: You renewed the certificate of <component> on a kubeadm cluster. What restarts its process, so that it loads the new one?
      zh-Hans: 你在 kubeadm 集群上续期了 <component> 的证书。怎样才能重启该进程，加载新证书？
    reach: [{lines: ssh control-plane crictl ps -q --name <component> | cat - before.txt | uniq, equals: 2}]
    choices:
      - text: {en: Restarting the kubelet, zh-Hans: 重启 kubelet}
        run: [ssh control-plane systemctl restart kubelet, sleep 20]
      - text: {en: Deleting its pod with kubectl, zh-Hans: 用 kubectl 删除其 Pod}
        run: [kubectl delete pod -n kube-system <component>-control-plane, sleep 20]
      - text: {en: Moving its manifest away and back, zh-Hans: 把清单移走再移回}
        run: ["ssh control-plane 'mv /etc/kubernetes/manifests/<component>.yaml /tmp; sleep 20; mv /tmp/<component>.yaml /etc/kubernetes/manifests'", sleep 20]
    explain:
      en: A static pod follows its file. A restarted kubelet keeps the running containers, and kubectl deletes only the mirror pod.
      zh-Hans: 静态 Pod 以文件为准。kubelet 重启后会保留运行中的容器，kubectl 删除的只是镜像 Pod。

  - id: apply-a-removed-version
    step: removal
    vars: {app: [shop, cart, blog]}
    world: small
    before:
      - kubectl create pdb <app> --selector=app=<app> --max-unavailable=1
      - kubectl create pdb <app> --selector=app=<app> --max-unavailable=2 --dry-run=client -o yaml | sed s,policy/v1,policy/v1beta1, > pdb.yaml
    form: choice
    ask:
      en: The PodDisruptionBudget `<app>` exists. Its manifest still says `policy/v1beta1`, which was removed in 1.25. What happens when you edit a value in the file and apply it?
      zh-Hans: PodDisruptionBudget `<app>` 已存在，其清单写的仍是 1.25 移除的 `policy/v1beta1`。修改文件里的一个值再应用，会发生什么？
    run: kubectl apply -f pdb.yaml || true
    choices:
      - text: {en: "It's updated, with a warning", zh-Hans: 更新成功，并给出警告}
        when: [{object: pdb/<app>, path: .spec.maxUnavailable, equals: 2}]
      - text: {en: The command fails and nothing changes, zh-Hans: 命令失败，对象不变}
        synonyms: [error, no matches]
        when: [{object: pdb/<app>, path: .spec.maxUnavailable, equals: 1}]
      - text: {en: The budget is deleted, zh-Hans: PDB 被删除}
        when: [{object: pdb/<app>, exists: false}]
    explain:
      en: A deprecated version warns, but a removed one fails with `no matches for kind`. The stored object is still served as `policy/v1`.
      zh-Hans: 已弃用的版本只会警告，已移除的版本则报错 `no matches for kind`。已存储的对象仍以 `policy/v1` 提供。

  - id: oldest-supported-kubelet
    step: skew
    vars: {minor: [33, 34, 35, 36], oldest: <minor> - 3, one: <minor> - 1, two: <minor> - 2}
    form: number
    ask:
      en: The API server runs 1.<minor>. The oldest kubelet that it supports is 1.N. What is N?
      zh-Hans: API 服务器的版本是 1.<minor>，支持的最旧 kubelet 是 1.N。N 是多少？
    answer: <oldest>
    wrong: [<minor>, <one>, <two>]
    source: https://kubernetes.io/releases/version-skew-policy/#kubelet
    explain:
      en: A kubelet may be up to three minor versions older than the API server, and never newer.
      zh-Hans: kubelet 最多可以比 API 服务器低 3 个次要版本，但不能更高。

  - id: upgrades-across-minor-versions
    step: skew
    vars: {from: [32, 33], steps: [2, 3], to: <from> + <steps>}
    form: number
    ask:
      en: A control plane runs 1.<from>, and you want 1.<to>. At least how many times do you run `kubeadm upgrade apply`?
      zh-Hans: 控制平面的版本是 1.<from>，你想升到 1.<to>。至少要执行几次 `kubeadm upgrade apply`？
    answer: <steps>
    wrong: [1]
    source: https://kubernetes.io/releases/version-skew-policy/#supported-component-upgrade-order
    explain:
      en: The API server can't skip a minor version, so each one takes its own upgrade.
      zh-Hans: API 服务器不能跳过次要版本，所以每个次要版本都要单独升级一次。

  - id: what-upgrade-apply-upgrades
    step: apply
    world: previous
    before: ssh control-plane 'sed -i s/v1.35/v1.36/ /etc/apt/sources.list.d/kubernetes.list; apt-get update; apt-get install -y --allow-change-held-packages kubeadm=1.36.3-1.1'
    form: choices
    ask:
      en: You run `kubeadm upgrade apply v1.36.3` on the only control plane node of a 1.35 cluster. What runs 1.36.3 afterward?
      zh-Hans: 在 1.35 集群唯一的控制平面节点上执行 `kubeadm upgrade apply v1.36.3` 之后，哪些组件运行的是 1.36.3？
    run: [ssh control-plane kubeadm upgrade apply v1.36.3 -y > /dev/null, sleep 20]
    choices:
      - text: {en: The API server, zh-Hans: API 服务器}
        right: true
        when: [{output: kubectl version, contains: "Server Version: v1.36.3"}]
      - text: {en: kube-proxy on the workers, zh-Hans: 工作节点上的 kube-proxy}
        right: true
        when: [{output: "kubectl get pods -n kube-system --field-selector spec.nodeName=node-1 -o jsonpath={..image}", contains: "kube-proxy:v1.36.3"}]
      - text: {en: That node's kubelet, zh-Hans: 该节点的 kubelet}
        when: [{object: node/control-plane, path: .status.nodeInfo.kubeletVersion, equals: v1.36.3}]
      - text: {en: That node's kubectl, zh-Hans: 该节点的 kubectl}
        when: [{output: ssh control-plane kubectl version --client, contains: v1.36.3}]
    explain:
      en: kubeadm upgrades the static pods and the add-ons, including the kube-proxy DaemonSet. The kubelet and kubectl are system packages that you upgrade yourself.
      zh-Hans: kubeadm 升级静态 Pod 和插件，其中包括 kube-proxy 的 DaemonSet。kubelet 和 kubectl 是系统软件包，要自己升级。

  - id: version-before-the-restart
    step: kubelet
    vars: {node: [node-1, node-2], patch: [2, 3, 4]}
    world: previous
    form: word
    ask:
      en: <node> runs the kubelet v1.35.7. You downgrade its package to v1.35.<patch>, and the service isn't restarted. Which version does `kubectl get nodes` show for it a minute later?
      zh-Hans: <node> 运行的 kubelet 是 v1.35.7。你把软件包降级到 v1.35.<patch>，服务没有重启。一分钟后，`kubectl get nodes` 显示该节点是哪个版本？
    run: ["ssh <node> 'apt-get update; apt-get install -y --allow-downgrades --allow-change-held-packages kubelet=1.35.<patch>-1.1' > /dev/null", sleep 60]
    answer: {output: "kubectl get node <node> -o jsonpath={.status.nodeInfo.kubeletVersion}"}
    synonyms: [1.35.7]
    wrong: [v1.35.<patch>, 1.35.<patch>]
    explain:
      en: The column shows what the running kubelet reports. The new file takes effect after `systemctl restart kubelet`.
      zh-Hans: 这一列显示的是运行中的 kubelet 报告的版本。执行 `systemctl restart kubelet` 之后，新文件才会生效。

  - id: order-of-an-upgrade
    step: worker
    study: {step: kubelet}
    form: order
    ask:
      en: Put these steps of a kubeadm cluster's upgrade in order.
      zh-Hans: 请把 kubeadm 集群升级的这些步骤排好顺序。
    items:
      - text: {en: Install the new kubeadm on the control plane node, zh-Hans: 在控制平面节点上安装新的 kubeadm}
      - text: {en: Run `kubeadm upgrade apply`, zh-Hans: 执行 `kubeadm upgrade apply`}
      - text: {en: Drain a worker, zh-Hans: 排空一个工作节点}
      - text: {en: Start the new kubelet there, zh-Hans: 在该节点上启动新的 kubelet}
      - text: {en: Uncordon the node, zh-Hans: 恢复该节点的调度}
    source: https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
    explain:
      en: kubeadm can't install a newer minor version than its own, and a kubelet must not be newer than the API server. A node stays drained while its kubelet changes.
      zh-Hans: kubeadm 不能安装比自身更高的次要版本，kubelet 也不能高于 API 服务器。更换 kubelet 期间，节点要保持排空。
