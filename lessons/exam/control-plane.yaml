# Exam tasks about a kubeadm cluster's components: etcd, static Pods, certificates and the kubelet.
format: 1
topic: cluster
lesson: architecture

tasks:
  # "Operating etcd clusters for Kubernetes", Backing up an etcd cluster.
  - id: etcd-backup
    weight: 7
    lesson: etcd
    step: backup
    vars: {file: [backup, snapshot, monday]}
    world: kubeadm
    title: {en: Back up etcd, zh-Hans: 备份 etcd}
    ask:
      en: |
        etcd runs as a static Pod on the node `control-plane`. Use `etcdctl` to save a snapshot of it as `/opt/<file>.db` on that node.

        You can reach the node with `ssh`. The certificates are in `/etc/kubernetes/pki/etcd`.
      zh-Hans: |
        etcd 以静态 Pod 的形式运行在节点 `control-plane` 上。请用 `etcdctl` 创建快照，保存为该节点上的 `/opt/<file>.db`。

        可以用 `ssh` 登录节点，证书在 `/etc/kubernetes/pki/etcd` 中。
    marks:
      - words: {en: "`/opt/<file>.db` on control-plane is a valid etcd snapshot", zh-Hans: "control-plane 上的 `/opt/<file>.db` 是有效的 etcd 快照"}
        when: [{output: "on control-plane sh -c 'etcdutl snapshot status /opt/<file>.db > /dev/null && echo valid'", equals: valid}]
    solution:
      - ssh control-plane
      - etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/<file>.db
      - exit
    others:
      - - kubectl exec -n kube-system etcd-control-plane -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/peer.crt --key=/etc/kubernetes/pki/etcd/peer.key snapshot save /var/lib/etcd/<file>.db
        - ssh control-plane mv /var/lib/etcd/<file>.db /opt
    attempts:
      # The file ends up inside the etcd container.
      - {lines: "kubectl exec -n kube-system etcd-control-plane -- etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/<file>.db", earns: 0}
      - {lines: "on control-plane sh -c 'kubectl get all -A -o yaml > /opt/<file>.db'", earns: 0}
    explain:
      en: Run `etcdctl snapshot save` on the node. You don't need to memorize the endpoint or the certificate paths, because they are in etcd's flags in `/etc/kubernetes/manifests/etcd.yaml`.
      zh-Hans: 在节点上执行 `etcdctl snapshot save`。地址和证书路径不用背，`/etc/kubernetes/manifests/etcd.yaml` 中的 etcd 启动参数里都有。

  # The same page, Restoring an etcd cluster. etcd 3.6 removed `etcdctl snapshot restore`: CHANGELOG/CHANGELOG-3.6.md.
  - id: etcd-restore
    weight: 8
    lesson: etcd
    step: restore
    vars: {app: [shop, cart, blog], word: [swordfish, opensesame, friend]}
    world: kubeadm
    before:
      - kubectl create secret generic <app>-login --from-literal=password=<word>
      # A Secret that was created again by hand is newer than this ConfigMap.
      - kubectl create configmap <app>-settings --from-literal=user=admin
      - on control-plane etcdctl --endpoints=https://127.0.0.1:2379 --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/before.db
      - sleep 5
      - kubectl delete secret <app>-login
    title: {en: Restore etcd from a snapshot, zh-Hans: 从快照恢复 etcd}
    ask:
      en: |
        The Secret `<app>-login` was deleted by mistake. Recover it by restoring etcd from the snapshot `/opt/before.db` on the node `control-plane`. Don't create the Secret by hand. The control plane and all nodes must be healthy afterward.

        You can reach the node with `ssh`, and you may use a new data directory.
      zh-Hans: |
        Secret `<app>-login` 被误删了。请用节点 `control-plane` 上的快照 `/opt/before.db` 恢复 etcd，找回这个 Secret，不要手动重建。恢复后，控制平面和所有节点都必须正常。

        可以用 `ssh` 登录节点，也可以使用新的数据目录。
    marks:
      - points: 3
        words: {en: "The original Secret `<app>-login` is restored", zh-Hans: "原来的 Secret `<app>-login` 已恢复"}
        when:
          - {output: "kubectl get secret <app>-login -o jsonpath={.data.password} | base64 -d", equals: <word>}
          - {output: "kubectl get secret/<app>-login configmap/<app>-settings -o json | jq '.items | map(.metadata.creationTimestamp) | . == sort'", equals: "true"}
          - {object: configmap/<app>-settings, path: .metadata.uid, unchanged: true}
      - words: {en: The control plane and all nodes are healthy after the restore, zh-Hans: 恢复后控制平面和所有节点都正常}
        when:
          - {object: secret/<app>-login}
          - {output: "kubectl get secret/<app>-login configmap/<app>-settings -o json | jq '.items | map(.metadata.creationTimestamp) | . == sort'", equals: "true"}
          - {object: configmap/<app>-settings, path: .metadata.uid, unchanged: true}
          - {objects: pods, namespace: kube-system, selector: tier=control-plane, matches: {$count: 4, $every: {status: {conditions: [{type: Ready, status: "True"}]}}}}
          - {objects: nodes, matches: {$count: 3, $every: {status: {conditions: [{type: Ready, status: "True"}]}}}}
    solution:
      - ssh control-plane
      - etcdutl snapshot restore /opt/before.db --data-dir /var/lib/etcd-restored
      - "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-restored#' /etc/kubernetes/manifests/etcd.yaml"
      - exit
      - sleep 60
    others:
      - - ssh control-plane
        - mv /etc/kubernetes/manifests/etcd.yaml /tmp
        - sleep 20
        - mv /var/lib/etcd /var/lib/etcd-old
        - etcdutl snapshot restore /opt/before.db --data-dir /var/lib/etcd
        - mv /tmp/etcd.yaml /etc/kubernetes/manifests
        - exit
        - sleep 60
      # The command of https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
      - - ssh control-plane
        - etcdutl --data-dir /var/lib/etcd-new snapshot restore /opt/before.db
        - "sed -i 's#path: /var/lib/etcd$#path: /var/lib/etcd-new#' /etc/kubernetes/manifests/etcd.yaml"
        - exit
        - sleep 60
    attempts:
      - {lines: kubectl create secret generic <app>-login --from-literal=password=<word>, earns: 0}
      - {lines: on control-plane etcdutl snapshot restore /opt/before.db --data-dir /var/lib/etcd-restored, earns: 0}
    explain:
      en: "`etcdutl snapshot restore` only writes a data directory. Point the `etcd-data` volume in etcd's manifest at that directory, and the kubelet recreates the Pod with the restored data. etcd 3.6 removed the older `etcdctl snapshot restore`."
      zh-Hans: "`etcdutl snapshot restore` 只会生成数据目录。还要把 etcd 清单中的 `etcd-data` 卷指向该目录，kubelet 才会用恢复的数据重建 Pod。旧的 `etcdctl snapshot restore` 已在 etcd 3.6 中移除。"

  # "Upgrading kubeadm clusters".
  - id: cluster-upgrade
    weight: 8
    lesson: cluster-maintenance
    step: apply
    vars: {patch: [1, 2, 3]}
    world: {name: kubeadm, kubernetes: "1.35"}
    before:
      # A drain evicts this Pod, and the taint keeps it from coming back.
      - kubectl cordon node-1 node-2
      - kubectl taint node control-plane node-role.kubernetes.io/control-plane-
      - kubectl create deployment reports --image=nginx:1.27
      - kubectl rollout status deployment/reports
      - kubectl taint node control-plane node-role.kubernetes.io/control-plane:NoSchedule
      - kubectl uncordon node-1 node-2
    title: {en: Upgrade the control plane, zh-Hans: 升级控制平面}
    ask:
      en: |
        Use kubeadm to upgrade the node `control-plane` from v1.35 to v1.36.<patch>: kubeadm, the control plane components, the kubelet and kubectl. Don't upgrade the workers.

        Upgrade the kubelet after the control plane components. Drain the node before that, and uncordon it afterward. The Deployment `reports` must still be available.

        You can reach the node with `ssh`. Each minor version has its own package repository, set in `/etc/apt/sources.list.d/kubernetes.list`.
      zh-Hans: |
        请用 kubeadm 把节点 `control-plane` 从 v1.35 升级到 v1.36.<patch>，包括 kubeadm、控制平面组件、kubelet 和 kubectl。不要升级工作节点。

        先升级控制平面组件，再升级 kubelet。升级 kubelet 之前先排空（drain）该节点，完成后恢复调度。Deployment `reports` 必须仍然可用。

        可以用 `ssh` 登录节点。每个次要版本有单独的软件源，配置在 `/etc/apt/sources.list.d/kubernetes.list` 中。
    marks:
      - points: 3
        words: {en: "kubeadm has upgraded the control plane to v1.36.<patch>", zh-Hans: "已用 kubeadm 把控制平面升级到 v1.36.<patch>"}
        when:
          - {output: kubectl version, matches: {$word: "Server Version: v1.36.<patch>"}}
          - {output: on control-plane kubeadm version -o short, equals: "v1.36.<patch>"}
          - {object: "kube-system:configmap/kubeadm-config", path: .data.ClusterConfiguration, matches: {$word: "kubernetesVersion: v1.36.<patch>"}}
          - {objects: pods, namespace: kube-system, selector: "tier=control-plane,component!=etcd", matches: {$count: 3, $every: {spec: {containers: [{image: {$like: "*:v1.36.<patch>"}}]}, status: {conditions: [{type: Ready, status: "True"}]}}}}
      - points: 2
        words: {en: "The kubelet, upgraded after the API server, and kubectl are v1.36.<patch>, and the workers' version is unchanged", zh-Hans: "kubelet（晚于 API 服务器升级）和 kubectl 已是 v1.36.<patch>，工作节点版本未变"}
        step: kubelet
        when:
          - {object: node/control-plane, matches: {status: {nodeInfo: {kubeletVersion: "v1.36.<patch>"}, conditions: [{type: Ready, status: "True"}]}}}
          - happened:
              - {created: "kube-system:pods", selector: component=kube-apiserver, matches: {spec: {containers: [{image: {$like: "*:v1.36.*"}}]}}}
              - {changed: node/control-plane, matches: {status: {nodeInfo: {kubeletVersion: {$like: v1.36.*}}}}}
          - {output: on control-plane kubectl version --client, matches: {$word: "Client Version: v1.36.<patch>"}}
          - {object: node/node-1, path: .status.nodeInfo.kubeletVersion, unchanged: true}
          - {object: node/node-2, path: .status.nodeInfo.kubeletVersion, unchanged: true}
      - words: {en: "The node was drained before the kubelet upgrade and is schedulable again", zh-Hans: 升级 kubelet 前已排空节点，之后已恢复调度}
        step: kubelet
        when:
          - {object: node/control-plane, matches: {spec: {unschedulable: false}, status: {nodeInfo: {kubeletVersion: "v1.36.<patch>"}}}}
          - happened:
              - {changed: node/control-plane, matches: {spec: {unschedulable: true}}}
              - {deleted: pods, selector: app=reports}
              - {changed: node/control-plane, matches: {spec: {unschedulable: true}, status: {nodeInfo: {kubeletVersion: "v1.36.<patch>"}}}}
          - {object: deploy/reports, path: .status.readyReplicas, atLeast: 1}
      - guard: true
        words: {en: "The workers were not upgraded", zh-Hans: "工作节点未被升级"}
        when:
          - {object: node/node-1, path: .status.nodeInfo.kubeletVersion, unchanged: true}
          - {object: node/node-2, path: .status.nodeInfo.kubeletVersion, unchanged: true}
    solution:
      - ssh control-plane
      - sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
      - apt-mark unhold kubeadm && apt-get update && apt-get install -y kubeadm='1.36.<patch>-*' && apt-mark hold kubeadm
      - kubeadm upgrade apply v1.36.<patch> -y
      - exit
      - kubectl drain control-plane --ignore-daemonsets
      - ssh control-plane
      - apt-mark unhold kubelet kubectl && apt-get install -y kubelet='1.36.<patch>-*' kubectl='1.36.<patch>-*' && apt-mark hold kubelet kubectl
      - systemctl daemon-reload
      - systemctl restart kubelet
      - exit
      - kubectl uncordon control-plane
      - sleep 20
    others:
      - - kubectl drain control-plane --ignore-daemonsets --force
        - ssh control-plane
        - sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
        - apt update && apt install -y --allow-change-held-packages kubeadm=1.36.<patch>-1.1 kubelet=1.36.<patch>-1.1 kubectl=1.36.<patch>-1.1
        - kubeadm upgrade apply 1.36.<patch> --yes
        - service kubelet restart
        - kubectl uncordon control-plane
        - exit
    attempts:
      # No drain.
      - lines:
          - ssh control-plane
          - sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
          - apt update && apt install -y --allow-change-held-packages kubeadm=1.36.<patch>-1.1 kubelet=1.36.<patch>-1.1 kubectl=1.36.<patch>-1.1
          - kubeadm upgrade apply v1.36.<patch> -y
          - systemctl restart kubelet
          - exit
        earns: 83
      - {lines: "ssh control-plane \"sed -i 's/:v1.35.*/:v1.36.<patch>/' /etc/kubernetes/manifests/kube-*.yaml\"", earns: 0}
      # The node is schedulable again before the upgrade.
      - lines:
          - kubectl drain control-plane --ignore-daemonsets
          - kubectl uncordon control-plane
          - ssh control-plane
          - sed -i 's/v1.35/v1.36/' /etc/apt/sources.list.d/kubernetes.list
          - apt update && apt install -y --allow-change-held-packages kubeadm=1.36.<patch>-1.1 kubelet=1.36.<patch>-1.1 kubectl=1.36.<patch>-1.1
          - kubeadm upgrade apply v1.36.<patch> -y
          - systemctl restart kubelet
          - exit
        earns: 83
    explain:
      en: Upgrade kubeadm first, because it can't install a newer minor version than its own. `kubeadm upgrade apply` replaces the static Pods. Then drain the node, upgrade the kubelet and kubectl packages, restart the kubelet and uncordon. `kubectl get nodes` shows the kubelet's version, not the API server's.
      zh-Hans: kubeadm 不能安装比自身更高的次要版本，所以要先升级 kubeadm。`kubeadm upgrade apply` 会替换静态 Pod。之后排空节点，升级 kubelet 和 kubectl 软件包，重启 kubelet，再恢复调度。`kubectl get nodes` 显示的是 kubelet 的版本，不是 API 服务器的版本。

  - id: scheduler-broken
    weight: 6
    study: {lesson: troubleshooting, step: control-plane}
    vars: {app: [shop, cart, blog], copies: [2, 3], typo: [kube-schedular, kube-sheduler, kubescheduler]}
    world: kubeadm
    before:
      - "on control-plane sed -i 's/- kube-scheduler$/- <typo>/' /etc/kubernetes/manifests/kube-scheduler.yaml"
      - sleep 30
      - kubectl create deployment <app> --image=nginx:1.27 --replicas=<copies>
    title: {en: All new Pods stay Pending, zh-Hans: 新 Pod 全部 Pending}
    ask:
      en: |
        All new Pods in this cluster stay Pending, including those of the Deployment `<app>`. Find the control plane component that is failing and fix it, so that all <copies> replicas become ready. Don't modify the Deployment.

        You can reach the nodes with `ssh`.
      zh-Hans: |
        集群中新建的 Pod 全部处于 Pending 状态，Deployment `<app>` 的 Pod 也不例外。请找出有故障的控制平面组件并修复，使 <copies> 个副本全部就绪。不要修改 Deployment。

        可以用 `ssh` 登录节点。
    marks:
      - points: 2
        words: {en: The failed component is running and new Pods are scheduled, zh-Hans: 故障组件已恢复，新 Pod 能够调度}
        when:
          - {objects: pods, namespace: kube-system, selector: component=kube-scheduler, matches: [{status: {conditions: [{type: Ready, status: "True"}]}}]}
          - {output: "kubectl run scheduling-test --image=nginx:1.27; sleep 20; kubectl get pod scheduling-test -o jsonpath='node={.spec.nodeName}.'", matches: {$anyOf: [{$contains: node=node-}, {$contains: node=control-plane}]}}
      - words: {en: "All <copies> replicas of the unmodified Deployment are ready", zh-Hans: "Deployment 未修改，<copies> 个副本全部就绪"}
        when:
          - {object: deploy/<app>, matches: {spec: {replicas: <copies>}, status: {readyReplicas: <copies>}}}
          - {object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}
      - guard: true
        words: {en: "The Deployment is unchanged", zh-Hans: "Deployment 未被修改"}
        when: [{object: deploy/<app>, unchanged: true, except: [".spec.template.metadata.annotations.*restartedAt"]}]
    solution:
      - ssh control-plane
      - "sed -i 's/- <typo>$/- kube-scheduler/' /etc/kubernetes/manifests/kube-scheduler.yaml"
      - exit
      - sleep 60
    others:
      - [ssh control-plane kubeadm init phase control-plane scheduler]
    attempts:
      - {lines: "kubectl delete pod kube-scheduler-control-plane -n kube-system", earns: 0}
      - {lines: "kubectl patch deployment <app> -p '{\"spec\":{\"template\":{\"spec\":{\"nodeName\":\"node-1\"}}}}'", earns: 0}
    explain:
      en: A Pending Pod with no events hasn't been seen by a scheduler. kube-scheduler is a static Pod, so fix the typo in `/etc/kubernetes/manifests/kube-scheduler.yaml`. Editing or deleting its mirror Pod with `kubectl` doesn't help.
      zh-Hans: Pod 处于 Pending 且没有任何事件，说明没有调度器处理过。kube-scheduler 是静态 Pod，要修正 `/etc/kubernetes/manifests/kube-scheduler.yaml` 中的拼写错误；用 `kubectl` 修改或删除镜像 Pod（mirror Pod）没有用。

  # "Create static Pods".
  - id: static-pod
    weight: 5
    lesson: kubelet
    step: static-pod
    vars: {name: [agent, guard, probe], k: [1, 2]}
    world: kubeadm
    title: {en: Create a static Pod, zh-Hans: 创建静态 Pod}
    ask:
      en: |
        On the node `node-<k>`, run a static Pod named `<name>` in the `default` namespace, using the image `nginx:1.27`.

        You can reach the node with `ssh`. The kubelet reads manifests from `/etc/kubernetes/manifests`.
      zh-Hans: |
        请在节点 `node-<k>` 上运行一个名为 `<name>` 的静态 Pod，命名空间为 `default`，镜像为 `nginx:1.27`。

        可以用 `ssh` 登录节点。kubelet 的清单目录是 `/etc/kubernetes/manifests`。
    marks:
      - words: {en: "The static Pod `<name>` runs nginx:1.27 on node-<k>", zh-Hans: "静态 Pod `<name>` 在 node-<k> 上运行 nginx:1.27"}
        when:
          - {object: pod/<name>-node-<k>, matches: {spec: {nodeName: node-<k>, containers: [{image: "nginx:1.27"}]}, status: {conditions: [{type: Ready, status: "True"}]}}}
          # Only a mirror Pod comes back under the same name.
          - {output: "kubectl delete pod <name>-node-<k> > /dev/null; sleep 60; kubectl get pod <name>-node-<k> -o jsonpath={.metadata.ownerReferences[0].kind}", equals: Node}
    solution:
      - ssh node-<k>
      - kubectl run <name> --image=nginx:1.27 --dry-run=client -o yaml > /etc/kubernetes/manifests/<name>.yaml
      - exit
    others:
      - - >-
          echo '{"apiVersion":"v1","kind":"Pod","metadata":{"name":"<name>"},"spec":{"containers":[{"name":"web","image":"docker.io/library/nginx:1.27"}]}}'
          | ssh node-<k> tee /etc/kubernetes/manifests/web.json
    attempts:
      - {lines: "kubectl run <name>-node-<k> --image=nginx:1.27 --annotations=kubernetes.io/config.source=file --overrides='{\"spec\":{\"nodeName\":\"node-<k>\"}}'", earns: 0}
      - {lines: "kubectl run <name> --image=nginx:1.27 --dry-run=client -o yaml | ssh control-plane tee /etc/kubernetes/manifests/<name>.yaml", earns: 0}
    explain:
      en: Put a Pod manifest in the directory that `staticPodPath` sets in `/var/lib/kubelet/config.yaml`. `kubectl` then shows a mirror Pod, with the node's name appended to the Pod's name.
      zh-Hans: 把 Pod 清单放进 `/var/lib/kubelet/config.yaml` 中 `staticPodPath` 指定的目录即可。`kubectl` 看到的是镜像 Pod（mirror Pod），名称后面会加上节点名。

  - id: node-not-ready
    weight: 5
    lesson: troubleshooting
    step: kubelet
    vars: {k: [1, 2, 3], app: [shop, cart, blog]}
    world:
      nodes: 3
      age: 30
      lines: ["kubectl create deployment <app> --image=nginx:1.27 --replicas=3", "on node-<k> systemctl disable --now kubelet", sleep 60]
    title: {en: Fix a NotReady node, zh-Hans: 修复 NotReady 节点}
    ask:
      en: |
        One of the three nodes is `NotReady`. Find the cause and bring the node back to `Ready`. Make sure that the fix survives a reboot.

        You can reach the nodes with `ssh`.
      zh-Hans: |
        三个节点中有一个处于 `NotReady` 状态。请排查原因，使该节点恢复为 `Ready`，并确保节点重启后修复仍然有效。

        可以用 `ssh` 登录节点。
    marks:
      - points: 2
        words: {en: All three nodes are Ready, zh-Hans: 三个节点都是 Ready 状态}
        when:
          - {objects: nodes, matches: {$count: 3, $every: {status: {conditions: [{type: Ready, status: "True"}]}}}}
          - {output: on node-<k> systemctl is-active kubelet, equals: active}
      - words: {en: The fix survives a reboot, zh-Hans: 节点重启后修复仍然有效}
        when: [{output: on node-<k> systemctl is-enabled kubelet, equals: enabled}]
    solution:
      - ssh node-<k>
      - systemctl enable --now kubelet
      - exit
      - sleep 20
    others:
      - [ssh node-<k> sudo service kubelet restart, ssh node-<k> sudo systemctl enable kubelet.service]
      - - ssh node-<k> 'systemctl enable kubelet; reboot' || true
    attempts:
      - {lines: kubectl delete node node-<k>, earns: 0}
      - {lines: ssh node-<k> systemctl start kubelet, earns: 67}
    explain:
      en: "`kubectl describe node` says that the kubelet stopped posting status, and `systemctl status kubelet` on the node shows it inactive and disabled. `systemctl enable --now kubelet` starts it now and at every boot."
      zh-Hans: "`kubectl describe node` 显示 kubelet 已停止上报状态，节点上的 `systemctl status kubelet` 显示服务既未运行，也未设为开机自启。`systemctl enable --now kubelet` 可以同时解决这两个问题。"

  # "Issue a Certificate for a Kubernetes API Client Using A CertificateSigningRequest".
  - id: signed-user
    weight: 7
    lesson: cluster-maintenance
    step: request
    vars: {user: [ann, bob, cem]}
    world: {nodes: 1, age: 30, lines: ["openssl req -new -newkey rsa:2048 -nodes -keyout <user>.key -out <user>.csr -subj /CN=<user>"]}
    title: {en: Issue a client certificate, zh-Hans: 为用户签发客户端证书}
    ask:
      en: |
        The file `<user>.csr` is a certificate request from the new user `<user>`.

        - Submit it as a CertificateSigningRequest named `<user>` for the signer `kubernetes.io/kube-apiserver-client`, and approve it.
        - Save the issued certificate in PEM format as `<user>.crt`, next to the request.
        - Allow the user to `list` Pods in the `default` namespace. Grant no other permissions.
      zh-Hans: |
        文件 `<user>.csr` 是新用户 `<user>` 的证书请求。

        - 用该文件创建名为 `<user>` 的 CertificateSigningRequest，签名者为 `kubernetes.io/kube-apiserver-client`，并批准。
        - 把签发的证书以 PEM 格式保存为同一目录下的 `<user>.crt`。
        - 允许该用户对 `default` 命名空间中的 Pod 执行 `list`，不要授予其他权限。
    marks:
      - words: {en: "The request in `<user>.csr` is approved and issued", zh-Hans: "`<user>.csr` 中的请求已批准并签发"}
        when:
          - {object: csr/<user>, matches: {spec: {signerName: kubernetes.io/kube-apiserver-client}, status: {certificate: {$exists: true}, conditions: [{type: Approved}]}}}
          - {output: "test \"$(kubectl get csr <user> -o jsonpath={.spec.request} | base64 -d)\" = \"$(cat <user>.csr)\" && echo same", equals: same}
          - {output: cat <user>.csr, unchanged: true}
      - words: {en: "`<user>.crt` contains the issued certificate", zh-Hans: "`<user>.crt` 是集群签发的证书"}
        step: context
        when:
          - {output: openssl x509 -in <user>.crt -noout -subject, matches: {$word: "CN = <user>"}}
          - {output: "test \"$(kubectl get csr <user> -o jsonpath={.status.certificate} | base64 -d)\" = \"$(cat <user>.crt)\" && echo same", equals: same}
      - words: {en: "<user> can list Pods in default, and nothing else is granted", zh-Hans: "<user> 可以列出 default 中的 Pod，且没有授予其他权限"}
        lesson: access-control
        step: grant
        when:
          - {permissions: user/<user>, exactly: [list pods in default]}
          - {grantsOnlyTo: [user/<user>]}
      - guard: true
        words: {en: "No other user or group gained permissions", zh-Hans: "没有其他用户或用户组获得权限"}
        when: [{grantsOnlyTo: [user/<user>]}]
    solution:
      - |-
        kubectl apply -f - <<EOF
        apiVersion: certificates.k8s.io/v1
        kind: CertificateSigningRequest
        metadata:
          name: <user>
        spec:
          request: $(base64 -w0 <user>.csr)
          signerName: kubernetes.io/kube-apiserver-client
          usages: [client auth]
        EOF
      - kubectl certificate approve <user>
      - "kubectl get csr <user> -o jsonpath={.status.certificate} | base64 -d > <user>.crt"
      - kubectl create role pod-reader --verb=list --resource=pods
      - kubectl create rolebinding <user>-reads --role=pod-reader --user=<user>
    others:
      - - |-
          kubectl create -f - <<EOF
          apiVersion: certificates.k8s.io/v1
          kind: CertificateSigningRequest
          metadata: {name: <user>}
          spec:
            request: $(cat <user>.csr | base64 | tr -d '\n')
            signerName: kubernetes.io/kube-apiserver-client
            expirationSeconds: 86400
            usages: [digital signature, key encipherment, client auth]
          EOF
        - kubectl certificate approve <user>
        - kubectl get csr <user> -o json | jq -r .status.certificate | base64 --decode > <user>.crt
        - kubectl create clusterrole list-pods --verb=list --resource=pods
        - kubectl create rolebinding list-pods --clusterrole=list-pods --user=<user>
    attempts:
      - lines:
          - openssl req -x509 -new -key <user>.key -subj /CN=<user> -out <user>.crt
          - kubectl create rolebinding <user> --clusterrole=view --user=<user>
        earns: 0
      - lines:
          - kubectl create clusterrole list-pods --verb=list --resource=pods
          - kubectl create clusterrolebinding list-pods --clusterrole=list-pods --user=<user>
        earns: 0
      - lines:
          - kubectl create role list-pods --verb=list --resource=pods
          - kubectl create rolebinding list-pods --role=list-pods --group=system:authenticated
        earns: 0
      - lines:
          - kubectl create role list-pods --verb=list --resource=pods
          - kubectl create rolebinding list-pods --role=list-pods --user=<user> --group=developers
        earns: 0
    explain:
      en: "`spec.request` takes the file as one line of base64 (`base64 -w0`), and `status.certificate` has to be decoded. Kubernetes has no User object: the certificate's `CN` is the username that a RoleBinding refers to, and each `O` is a group."
      zh-Hans: "`spec.request` 要填写单行的 base64（`base64 -w0`），`status.certificate` 则需要解码。Kubernetes 没有 User 对象：证书的 `CN` 就是 RoleBinding 引用的用户名，`O` 是用户组。"
