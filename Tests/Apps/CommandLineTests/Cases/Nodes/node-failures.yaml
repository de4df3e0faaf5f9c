- id: status-shows-how-a-unit-exited
  kubernetes: "1.32"
  source: systemd, src/systemctl/systemctl-show.c
  world: kubeadm
  steps:
  - {run: on node-1 /usr/local/bin/kubelet --version, exit: 127, err: No such file or directory}
  - {run: on node-1 sudo /usr/sbin/kubeadm version, exit: 127, err: No such file or directory}
  - {run: on node-1 /bin/kubelet --version, out: Kubernetes v1}
  - {run: on node-1 which kubelet kubectl, out: [^/usr/bin/kubelet, ^/usr/bin/kubectl]}
  - {run: on node-1 which /usr/local/bin/kubelet, exit: 1}
  - on node-1 ln -s /usr/bin/kubeadm /usr/local/bin/kubeadm
  - {run: on node-1 /usr/local/bin/kubeadm version, out: GitVersion}
  - on node-1 systemctl stop kubelet
  - {run: on node-1 systemctl status kubelet, exit: 3, out: [^○, 'Main PID: 741 \(code=exited, status=0/SUCCESS\)']}
  - on node-1 mv /var/lib/kubelet/config.yaml /root
  - on node-1 systemctl start kubelet
  - run: on node-1 systemctl status kubelet
    exit: 3
    out: [^●, 'Main PID: (\d+) \(code=exited, status=1/FAILURE\)[\s\S]*kubelet\[\1\].*command failed']
  - on node-1 sed -i s,/usr/bin/kubelet,/usr/local/bin/kubelet, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  - on node-1 sh -c 'systemctl daemon-reload; systemctl restart kubelet'
  - run: on node-1 systemctl status kubelet
    exit: 3
    out: 'Process: \d+ ExecStart=/usr/local/bin/kubelet \$KUBELET_KUBECONFIG_ARGS .*\(code=exited, status=203/EXEC\)'
  - {run: on node-1 journalctl -u kubelet, out: 'kubelet\[741\].*Started container kube-proxy'}

- id: pods-on-a-nonexistent-node-are-collected
  source: kubernetes, pkg/controller/podgc/gc_controller.go
  world: kubeadm
  steps:
  - &create >-
    kubectl run lost --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-9"}}'
  - sleep 35
  - {run: kubectl get pod lost, out: Pending}
  - sleep 30
  - {run: kubectl get pod lost, exit: 1, err: NotFound}
  - *create
  - sleep 35
  - {run: kubectl get pod lost, out: Pending}
  - sleep 30
  - {run: kubectl get pod lost, exit: 1, err: NotFound}
