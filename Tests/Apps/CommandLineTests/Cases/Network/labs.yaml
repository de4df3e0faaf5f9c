- id: iflink-names-a-pods-veth
  source: https://www.kernel.org/doc/Documentation/ABI/testing/sysfs-class-net
  world: minikube
  steps:
  - kubectl run web --image=nginx
  - {run: kubectl exec web -- ls /sys/class/net, out: '^eth0\s+lo$'}
  - run: minikube ssh ip link | grep "^$(kubectl exec web -- cat /sys/class/net/eth0/iflink):"
    out: 'veth\w+@if2'
  - {run: kubectl exec web -- cat /sys/class/net/eth0/mtu, out: ^1450$}
  - {run: kubectl exec web -- cat /sys/class/net/eth1/mtu, exit: 1}

- id: minikube-ssh
  source: https://minikube.sigs.k8s.io/docs/commands/ssh/
  world: minikube
  steps:
  - {run: minikube ssh -- uname -n, out: ^minikube$}
  - {run: minikube ssh false, exit: 1, err: Process exited with status 1}
  - minikube ssh
  - {run: hostname, out: ^minikube$}
  - exit
  - minikube stop
  - {run: minikube ssh, exit: 83}

- id: the-key-of-the-kubernetes-repository
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/install-kubeadm/
  world: kubeadm
  steps:
  - ssh node-1
  - sudo apt-get install -y apt-transport-https ca-certificates curl gpg
  - &key curl -fsSL https://pkgs.k8s.io/core:/stable:/v1.32/deb/Release.key | sudo gpg --dearmor -o /etc/apt/keyrings/k.gpg
  - test -s /etc/apt/keyrings/k.gpg
  - {run: *key, exit: 2, err: File exists}
  - {run: echo text | gpg --dearmor, exit: 2, err: no valid OpenPGP data}
  - {run: gpg --list-keys, exit: 2, notes: [gpg --list-keys]}

- id: kubeadm-init-without-a-pod-network
  source: https://github.com/flannel-io/flannel/blob/master/Documentation/troubleshooting.md
  world: kubeadm
  steps:
  - ssh control-plane
  - kubeadm reset -f && kubeadm init
  - export KUBECONFIG=/etc/kubernetes/admin.conf
  - kubectl apply -f https://github.com/flannel-io/flannel/releases/latest/download/kube-flannel.yml
  - {run: "kubectl logs -n kube-flannel ds/kube-flannel-ds", out: node "control-plane" pod cidr not assigned}
  - sleep 100
  - {run: why ds/kube-flannel-ds -n kube-flannel, out: 'Cause: .*podCIDR'}
  - sed -i 's/- kube-controller-manager$/&\n    - --allocate-node-cidrs=true/' /etc/kubernetes/manifests/kube-controller-manager.yaml
  - sleep 240
  - {run: "kubectl get node control-plane -o jsonpath={.spec.podCIDR}", out: 10.244.0.0/24}
  - {run: kubectl get pods -n kube-flannel, out: 1/1 +Running}

- id: a-component-needs-the-files-that-its-flags-name
  source: https://kubernetes.io/docs/reference/command-line-tools-reference/kube-controller-manager/
  world: kubeadm
  steps:
  - ssh control-plane 'mv /etc/kubernetes/pki/ca.key /tmp/; crictl stop $(crictl ps -q --name kube-controller-manager)'
  - sleep 60
  - {run: ssh control-plane 'crictl logs $(crictl ps -aq --name kube-controller-manager | head -1) 2>&1', out: 'ca.key: no such file'}

- id: a-second-mysql-server-waits-for-the-lock
  source: https://dev.mysql.com/doc/refman/8.0/en/multiple-data-directories.html
  world: docker
  steps:
  - docker run -d --name first -e MYSQL_ROOT_PASSWORD=pw -v data:/var/lib/mysql mysql:8.0
  - docker run -d --name other -e MYSQL_ROOT_PASSWORD=pw -v own:/var/lib/mysql mysql:8.0
  - {run: docker logs other, err: ready for connections}
  - docker run -d --name second -e MYSQL_ROOT_PASSWORD=pw -v data:/var/lib/mysql mysql:8.0
  - {run: docker logs second, err: 'Unable to lock ./ibdata1 error: 11', lacks: ready for connections}
  - docker stop first && sleep 2
  - {run: docker logs second, err: ready for connections}
  - docker start first && sleep 110
  - {run: why first, out: another server uses the same data directory}

- id: a-link-to-a-program-runs-it
  source: https://man7.org/linux/man-pages/man2/execve.2.html
  world: docker
  steps:
  - {run: "docker run --rm python:3.12 sh -c 'ln -s /usr/local/bin/python3 /usr/bin/py; py -V'", out: Python 3.12}
  - {run: "docker run --rm alpine sh -c 'ln -s /bin/busybox /tmp/echo; /tmp/echo hi'", out: ^hi$}
  - {run: "docker run --rm alpine sh -c 'ln -s /bin/ls /usr/bin/ll; ll'", exit: 127, err: 'll: applet not found'}
  - {run: "ln -s /usr/local/bin/kubectl kc && ./kc version --client", out: Client Version}
  - {run: "ln -s loop loop; ./loop", exit: 127}
