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

- id: a-drop-in-needs-a-reload
  source: systemctl(1), daemon-reload
  world: kubeadm
  steps:
  - ssh node-1
  - F=/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  - sed -i s,bin/kubelet,bin/kubelte, $F
  - {run: systemctl restart kubelet, err: changed on disk}
  - {run: systemctl is-active kubelet, out: ^active}
  - {run: systemctl daemon-reload && systemctl restart kubelet, lacks: changed on disk}
  - sed -i s,bin/kubelte,bin/kubelet, $F
  - {run: systemctl restart kubelet; sleep 60, err: daemon-reload}
  - {run: systemctl status kubelet, exit: 3, out: ExecStart=/usr/bin/kubelte, err: changed on disk}
  - exit
  - {run: why node/node-1, out: 'still\s+uses\s+the\s+old'}
  - ssh node-1 systemctl daemon-reload; sleep 20
  - {run: kubectl get node node-1, out: ' Ready'}

- id: a-boot-reads-the-drop-in
  source: systemd(1)
  world: kubeadm
  steps:
  - ssh node-1 sed -i s,bin/kubelet,bin/kubelte, /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf
  - ssh node-1 reboot; sleep 30
  - {run: ssh node-1 systemctl status kubelet, exit: 3, out: 203/EXEC, lacks: changed on disk}

- id: a-kubelet-needs-its-client-certificate
  source: kubernetes, pkg/kubelet/certificate/bootstrap/bootstrap.go
  world: kubeadm
  steps:
  - ssh node-1 'mv /var/lib/kubelet/pki/kubelet-client-current.pem /root; systemctl restart kubelet'
  - sleep 90
  - {run: kubectl get node node-1, out: NotReady}
  - {run: why node/node-1, out: kubelet-client-current.pem}
  - ssh node-1 mv /root/kubelet-client-current.pem /var/lib/kubelet/pki; sleep 20
  - {run: kubectl get node node-1, out: ' Ready'}
