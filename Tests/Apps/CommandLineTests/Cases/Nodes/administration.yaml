- id: flags-before-verbs
  source: https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/, and Cobra's Command.Find
  world: kubeadm
  steps:
  - ssh control-plane
  - P=/etc/kubernetes/pki/etcd
  - {run: etcdctl --cacert $P/ca.crt snapshot --cert $P/server.crt save --key $P/server.key /tmp/night.db, out: Snapshot saved}
  - {run: etcdutl -w table snapshot status /tmp/night.db, out: TOTAL KEYS}
  - {run: etcdutl snapshot --write-out json status /tmp/night.db | jq '.totalKey > 0', out: 'true'}
  - {run: 'etcdutl --data-dir /srv/a snapshot restore /tmp/night.db; ls /srv/a', out: member}
  - {run: 'etcdutl snapshot --data-dir /srv/b --skip-hash-check restore /tmp/night.db; ls /srv/b', out: member}
  - {run: kubeadm --v 2 certs check-expiration, out: apiserver, notes: --v}
  - {run: kubeadm token --ttl 1h create, out: '\A\w{6}\.\w{16}$', notes: --ttl}
  - {run: pager /etc/apt/sources.list.d/kubernetes.list, out: pkgs.k8s.io}
  - killall -s SIGTERM kube-scheduler
  - {run: man kubeadm, exit: 127, notes: kubectl explain}
  - {run: whereis kubelet, exit: 127, notes: which NAME}
  - {run: podman images, exit: 127, notes: crictl}
  - {run: dpkg -i tool.deb, exit: 2, notes: apt-get install}
  - {run: kubeadm config print join-defaults, exit: 1, notes: join-defaults}
  - {run: tail /var/log/syslog, exit: 1, notes: journalctl}

- id: minikube-flags-before-verbs
  full: true
  source: Cobra's Command.Find
  world: minikube
  steps:
  - {run: minikube -n default service list, out: kubernetes}
  - {run: minikube addons --profile minikube list, out: ingress}

- id: snapshot-storage-version
  full: true
  source: etcd 3.6, Status in etcdutl/snapshot/v3_snapshot.go
  world: kubeadm
  kubernetes: "1.34"
  steps:
  - ssh control-plane
  - cd /etc/kubernetes/pki/etcd
  - etcdctl --cacert ca.crt --cert server.crt --key server.key snapshot save /tmp/day.db
  - {run: etcdutl snapshot status /tmp/day.db -w table, out: ['TOTAL SIZE \| VERSION \|$', '3\.6\.0 \|$']}
  - {run: etcdutl snapshot status /tmp/day.db -w json | jq -r .version, out: ^3\.6\.0$}

- id: drain-and-upgrade-a-worker
  source: kubectl's pkg/drain/filters.go; WriteKubeletConfigFiles in kubeadm's phases/upgrade/postupgrade.go
  world: kubeadm
  steps:
    - {run: kubectl drain node-1, err: "error: cannot delete DaemonSet-managed Pods", exit: 1}
    - "echo 'maxPods: 7' | ssh node-1 tee -a /var/lib/kubelet/config.yaml"
    - {run: ssh node-1 kubeadm upgrade node, out: Backing up kubelet config file}
    - {run: "ssh node-1 'cat /etc/kubernetes/tmp/kubeadm-kubelet-config*/config.yaml'", out: "maxPods: 7"}
    - {run: ssh node-1 cat /var/lib/kubelet/config.yaml, out: KubeletConfiguration, lacks: "maxPods: 7"}
