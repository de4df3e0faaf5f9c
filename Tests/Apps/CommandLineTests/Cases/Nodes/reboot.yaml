- id: only-what-is-persistent-survives
  source: systemctl(1), sysctl.d(5), modules-load.d(5) and tmpfiles.d(5)
  world: single
  steps:
  - kubectl run always --image=nginx:1.27; kubectl run never --restart=Never --image=busybox:1.36 -- sleep 9999; sleep 120
  - ssh node-1
  - sysctl -w net.ipv4.ip_forward=0; echo 'net.ipv4.ip_default_ttl = 99' > /etc/sysctl.d/50-hops.conf
  - modprobe dummy; echo ip_vs > /etc/modules-load.d/lb.conf; touch /tmp/a /run/b /var/tmp/c; systemctl disable cron
  - {run: shutdown -h now, notes: shutdown, exit: 1}
  - {run: su nobody -s /bin/sh -c reboot, err: authentication required, exit: 1}
  - sudo -i
  - {run: reboot, err: Connection to node-1 closed}
  - {run: hostname, out: ^workstation}
  - {run: ssh node-1 sysctl -n net.ipv4.ip_forward net.ipv4.ip_default_ttl, out: '\A1\n99\n'}
  - {run: ssh node-1 'lsmod; ls /tmp /run /var/tmp; uptime', out: [^ip_vs, ^c$, up 0 min], lacks: [dummy, '^[ab]$']}
  - {run: ssh node-1 systemctl is-active cron kubelet, out: '\Ainactive\nactive', exit: 3}
  - {run: kubectl get pods, out: ['always +1/1 +Running +1 ', 'never +0/1 +Unknown +0 ']}
  - {run: 'ssh node-1 curl -s $(kubectl get pod always -o jsonpath={.status.podIP})', out: Welcome to nginx}
  - {run: kubectl events --for node/node-1, out: Warning +Rebooted}
  - {run: ssh node-1 'iptables -A INPUT -p udp -j DROP; shutdown -r now'; ssh node-1 true, err: Connection refused, exit: 255, notes: firewall rules}

- id: a-disabled-runtime-stays-down
  full: true
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/
  world: kubeadm
  steps:
  - kubectl create deployment web --image=nginx:1.27 --replicas=2; kubectl expose deployment web --port 80
  - ssh node-2 systemctl disable --now containerd; sleep 60
  - {run: ssh node-2 journalctl -u kubelet -n 4, out: [containerd.sock, container runtime is down]}
  - ssh node-2 'systemctl start containerd; systemctl reboot'; sleep 70
  - {run: kubectl get node node-2, out: NotReady}
  - {run: ssh node-2 journalctl -u kubelet -n 4, out: 'validate CRI v1 runtime API.*containerd.sock'}
  - ssh node-2 'systemctl enable containerd; sudo reboot'
  - {run: kubectl get nodes, lacks: NotReady}
  - ssh control-plane reboot; sleep 60
  - {run: kubectl get pods -A, out: ['etcd-control-plane +1/1 +Running +1 ', 'kube-flannel-ds-\w+ +1/1 +Running +1 '], lacks: ' 0/'}
  - run: kubectl run client --rm -i --restart=Never --image=busybox:1.36 -- sh -c 'for i in 1 2 3 4 5 6; do wget -qO- -T 2 web; done | grep -c "<h1>"'
    out: ^6$

- id: docker-containers-restart-by-their-policies
  source: https://docs.docker.com/engine/containers/start-containers-automatically/
  world: docker
  steps:
  - ssh server-1 'docker run -dq --name kept --restart unless-stopped -p 80:80 nginx; docker run -dq --name lost nginx'
  - ssh server-1 reboot
  - {run: ssh server-1 'docker ps -a; curl -s localhost', out: ['Up .*kept', 'Exited .*lost', Welcome to nginx]}
