# Exam-sized tasks about administering a cluster.
format: 1
topic: cluster
lesson: clusters

tasks:
  # https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-certs/
  - id: certificate-review
    weight: 7
    full: true
    lesson: cluster-maintenance
    step: renew
    vars: {node: [node-1, node-2], ns: [edge, public, partners], old: [shop, blog, wiki], new: [mail, docs, chat], days: [12, 19, 26]}
    world: kubeadm
    before:
      - kubectl create namespace <ns>
      - for c in <old>:<days> <new>:200 status:90; do openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -days ${c#*:} -subj /CN=${c%:*}.example; kubectl create secret tls ${c%:*}-tls -n <ns> --cert=tls.crt --key=tls.key; done; rm tls.key tls.crt
    title: {en: Review certificates, zh-Hans: 检查证书}
    ask:
      en: |
        Write the answers to files on your own machine. You can reach the nodes with `ssh`.

        - Write the expiration date of the cluster's CA certificate to `~/ca-expiry.txt`, as `YYYY-MM-DD` in UTC.
        - Renew the API server's serving certificate with kubeadm. Don't renew any other certificate. You don't need to restart the API server.
        - Write the issuer of the kubelet's *client* certificate on `<node>` to `~/kubelet-issuer.txt`.
        - One TLS Secret in the namespace `<ns>` expires within 30 days. Write its name to `~/expiring.txt`.
      zh-Hans: |
        请把答案写入本机的文件。可以用 `ssh` 登录节点。

        - 把集群 CA 证书的到期日期（UTC）以 `YYYY-MM-DD` 格式写入 `~/ca-expiry.txt`；
        - 用 kubeadm 续期 API 服务器的服务端证书，不要续期其他证书。不需要重启 API 服务器；
        - 把 `<node>` 上 kubelet *客户端*证书的签发者写入 `~/kubelet-issuer.txt`；
        - 命名空间 `<ns>` 中有一个 TLS Secret 将在 30 天内到期，把它的名称写入 `~/expiring.txt`。
    marks:
      - words: {en: The file has the CA's expiration date, zh-Hans: 文件中是 CA 证书的到期日期}
        step: other-certificates
        when:
          - output: test "$(cat ~/ca-expiry.txt | xargs)" = "$(date -d "$(ssh control-plane openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -enddate | cut -d= -f2)" +%F)" && echo same
            equals: same
      - points: 2
        words: {en: Only the API server's serving certificate was renewed, zh-Hans: 只续期了 API 服务器的服务端证书}
        when:
          - not: [{output: ssh control-plane openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -enddate, unchanged: true}]
          - {output: ssh control-plane openssl x509 -in /etc/kubernetes/pki/apiserver.crt -noout -subject -issuer, unchanged: true}
          - {output: "ssh control-plane kubeadm certs check-expiration | awk '/UTC/ && $1 != \"apiserver\" { print $1, $2, $3, $4, $5 }'", unchanged: true}
      - words: {en: The file has the issuer of the kubelet's client certificate, zh-Hans: 文件中是 kubelet 客户端证书的签发者}
        step: other-certificates
        when: [{output: "sed 's/.*[=:]//' ~/kubelet-issuer.txt | xargs", equals: kubernetes}]
      - words: {en: The file names the Secret that expires soon, zh-Hans: 文件中是即将到期的 Secret 的名称}
        step: other-certificates
        when: [{output: "sed 's,.*/,,' ~/expiring.txt | xargs", equals: <old>-tls}]
      - guard: true
        words: {en: "No other certificate was renewed", zh-Hans: "没有续期其他证书"}
        when: [{output: "ssh control-plane kubeadm certs check-expiration | awk '/UTC/ && $1 != \"apiserver\" { print $1, $2, $3, $4, $5 }'", unchanged: true}]
    solution:
      - &ca-date date -d "$(ssh control-plane openssl x509 -in /etc/kubernetes/pki/ca.crt -noout -enddate | cut -d= -f2)" +%F > ca-expiry.txt
      - &renew ssh control-plane kubeadm certs renew apiserver
      - ssh <node> openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -issuer > kubelet-issuer.txt
      - for s in $(kubectl get secrets -n <ns> -o name); do kubectl get $s -n <ns> -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -checkend 2592000 > /dev/null || echo $s; done > expiring.txt
    others:
      - - date -d "$(ssh control-plane kubeadm certs check-expiration | awk '$1 == "ca" { print $2, $3, $4 }')" +%F > ca-expiry.txt
        - ssh control-plane sudo kubeadm certs renew apiserver
        - echo CN=kubernetes > kubelet-issuer.txt; echo <old>-tls > expiring.txt
      - - *ca-date
        - *renew
        - ssh <node> 'openssl x509 -in /var/lib/kubelet/pki/kubelet-client-current.pem -noout -issuer > /tmp/kubelet-issuer.txt'
        - scp <node>:/tmp/kubelet-issuer.txt .
        - echo <old>-tls > expiring.txt
    attempts:
      - {lines: [*ca-date, ssh control-plane kubeadm certs renew all], earns: 0}
      - {lines: [*renew, ssh <node> openssl x509 -in /var/lib/kubelet/pki/kubelet.crt -noout -issuer > kubelet-issuer.txt, kubectl get secrets -n <ns> -o name > expiring.txt], earns: 40}
    explain:
      en: "`kubeadm certs check-expiration` lists the control plane's certificates, and `kubeadm certs renew apiserver` renews one. For any other certificate, use `openssl x509 -noout -enddate -issuer`. The kubelet's client certificate is `/var/lib/kubelet/pki/kubelet-client-current.pem`."
      zh-Hans: "`kubeadm certs check-expiration` 会列出控制平面的证书，`kubeadm certs renew apiserver` 只续期其中一张。其他证书可以用 `openssl x509 -noout -enddate -issuer` 查看。kubelet 的客户端证书是 `/var/lib/kubelet/pki/kubelet-client-current.pem`。"

  - id: maintenance-window
    weight: 8
    full: true
    lesson: etcd
    step: backup
    vars: {a: [1, 2], b: 3 - <a>, ns: [orders, billing, search], app: [api, worker, web], file: [before, monday, window]}
    world: kubeadm
    before:
      - kubectl create namespace <ns>
      - kubectl cordon node-<b>
      - kubectl create deployment <app> -n <ns> --image=nginx:1.27 --replicas=2
      - kubectl create poddisruptionbudget <app> -n <ns> --selector=app=<app> --min-available=2
      - kubectl rollout status deployment <app> -n <ns>
      - kubectl uncordon node-<b>
    title: {en: Prepare a maintenance window, zh-Hans: 为维护窗口做准备}
    ask:
      en: |
        The node `node-<a>` is due for maintenance. You can reach the nodes with `ssh`.

        - Save a snapshot of etcd as `/opt/<file>.db` on the node `control-plane`.
        - Write the path of etcd's data directory to `~/etcd-data.txt` on your own machine.
        - Mark `node-<a>` unschedulable, and move the Pods of the Deployment `<app>` in the namespace `<ns>` off it.
        - Don't violate or modify the namespace's PodDisruptionBudget at any time. You can add replicas.
      zh-Hans: |
        节点 `node-<a>` 即将维护。可以用 `ssh` 登录节点。

        - 为 etcd 创建快照，保存为节点 `control-plane` 上的 `/opt/<file>.db`；
        - 把 etcd 数据目录的路径写入本机的 `~/etcd-data.txt`；
        - 把 `node-<a>` 标记为不可调度，并把命名空间 `<ns>` 中 Deployment `<app>` 的 Pod 迁出该节点；
        - 整个过程中不得违反或修改该命名空间的 PodDisruptionBudget。可以增加副本。
    marks:
      - points: 2
        words: {en: The snapshot is valid, zh-Hans: 快照有效}
        when: [{output: "ssh control-plane 'etcdutl snapshot status /opt/<file>.db > /dev/null && echo valid'", equals: valid}]
      - words: {en: The file has etcd's data directory, zh-Hans: 文件中是 etcd 的数据目录}
        step: restore
        when: [{output: "sed 's/.*=//; s,/$,,' ~/etcd-data.txt | xargs", equals: /var/lib/etcd}]
      - words: {en: node-<a> is unschedulable, zh-Hans: node-<a> 不可调度}
        lesson: clusters
        step: shrink-pool
        when: [{object: node/node-<a>, matches: {spec: {unschedulable: true}}}]
      - points: 2
        words: {en: The Pods moved, zh-Hans: Pod 已迁出}
        lesson: clusters
        step: finish-drain
        when:
          - {object: "<ns>:deploy/<app>", path: .status.readyReplicas, atLeast: 2}
          - {objects: pods, namespace: <ns>, selector: app=<app>, matches: {$every: {spec: {nodeName: {$not: node-<a>}}}}}
      - guard: true
        words: {en: The budget is unchanged and was never violated, zh-Hans: PDB 未被修改，且始终得到满足}
        lesson: clusters
        step: budget
        when:
          - {object: "<ns>:pdb/<app>", unchanged: true}
          - {object: "<ns>:pdb/<app>", path: .metadata.generation, unchanged: true}
          - not: [{happened: [{changed: "<ns>:pdb/<app>", matches: {status: {currentHealthy: {$atMost: 1}}}}]}]
    waive:
      drop kubectl cordon *: The drain also cordons the node.
    solution:
      - &snapshot ssh control-plane etcdctl --cacert=/etc/kubernetes/pki/etcd/ca.crt --cert=/etc/kubernetes/pki/etcd/server.crt --key=/etc/kubernetes/pki/etcd/server.key snapshot save /opt/<file>.db
      - &data-dir ssh control-plane grep data-dir /etc/kubernetes/manifests/etcd.yaml | cut -d= -f2 > etcd-data.txt
      - kubectl cordon node-<a>
      - kubectl scale deployment <app> -n <ns> --replicas=3
      - &drain kubectl drain node-<a> --ignore-daemonsets --delete-emptydir-data
    others:
      - - *snapshot
        - echo /var/lib/etcd/ > etcd-data.txt
        - kubectl cordon node-<a>
        - kubectl rollout restart deployment <app> -n <ns>
    attempts:
      - {lines: [*snapshot, *data-dir, kubectl drain node-<a> --ignore-daemonsets --delete-emptydir-data --disable-eviction], earns: 0}
      - {lines: [*data-dir, kubectl delete pdb <app> -n <ns>, *drain], earns: 0}
      - {lines: [*snapshot, *data-dir, kubectl cordon node-<a>], earns: 67}
    explain:
      en: etcd's certificate paths and data directory are in `/etc/kubernetes/manifests/etcd.yaml`. The budget requires two available Pods, so with two replicas it blocks every eviction. Add a replica, and `kubectl drain` can evict the Pods one at a time.
      zh-Hans: etcd 的证书路径和数据目录都写在 `/etc/kubernetes/manifests/etcd.yaml` 中。PDB 要求至少两个 Pod 可用，只有两个副本时任何驱逐都会被拒绝。增加一个副本后，`kubectl drain` 就能逐个驱逐 Pod。
