- id: curl-uses-the-kubeconfig
  full: true
  source: https://kubernetes.io/docs/tasks/administer-cluster/access-cluster-api/
  world: minikube
  steps:
  - >-
    field() { kubectl config view --raw -o jsonpath="{..$1}"; }; API=$(field server);
    field certificate-authority-data | base64 -d > ca.pem; field client-certificate-data | base64 -d > me.pem; field client-key-data | base64 -d > me.key
  - {run: curl -sS --cacert ca.pem --cert me.pem --key me.key $API/api/v1/nodes, out: '"kind": "NodeList"'}
  - {run: 'curl -sS --cacert ca.pem --tls-max 1.2 -E <(cat me.pem me.key) https://$(minikube ip):8443/api/v1/nodes', out: NodeList}
  - {run: curl -sS --cacert ca.pem $API/api/v1/nodes, out: 'system:anonymous'}
  - {run: 'curl -sSk -H "Authorization: Bearer $(kubectl create token default)" $API/api/v1/nodes', out: 'system:serviceaccount:default:default'}
  - {run: curl -sS $API/version, err: SSL certificate problem, exit: 60}
  - {run: curl -sSk --cert me.pem --key ca.pem $API/version, err: unable to set private key file, exit: 58}
  - {run: curl -sSk --cert absent.pem $API/version, err: No such file, exit: 58}
  - minikube stop
  - {run: curl -sSk $API/version, err: Failed to connect, exit: 7}

- id: an-extended-resource-is-removed
  source: MachineInfo in pkg/kubelet/nodestatus/setters.go
  world: single
  steps:
  - {run: 'curl -sk https://127.0.0.1:6443/version; on node-1 curl -sk https://127.0.0.1:6443/livez', out: [gitVersion, ok$]}
  - >-
    give() { kubectl patch node node-1 --subresource=status --type=merge -p "{\"status\":{\"capacity\":{\"lab.example/probe\":$1}}}"; sleep 15; }
  - {run: 'give 3; kubectl get node node-1 -o jsonpath={.status.allocatable}', out: '"lab.example/probe":"3"'}
  - {run: 'give null; kubectl get node node-1 -o jsonpath={.status.allocatable}', out: '"cpu"', lacks: probe}
  - >-
    kubectl run user --image=nginx:1.27 --override-type=strategic
    --overrides='{"spec":{"containers":[{"name":"user","resources":{"limits":{"lab.example/probe":"1"}}}]}}'
  - {run: kubectl describe pod user, out: Insufficient lab.example/probe}

- id: privileged-tools-need-sudo-on-the-workstation
  source: capabilities(7)
  world: single
  steps:
  - {run: iptables -S, err: you must be root, exit: 4}
  - {run: sudo iptables -S, out: -P INPUT ACCEPT}
  - {run: ip link add d0 type dummy, err: Operation not permitted, exit: 2}
  - {run: sudo ip link add d0 type dummy; ip link show d0, out: d0}
  - {run: sysctl -w net.ipv4.ip_forward=0, err: permission denied on key, exit: 1}
  - {run: sudo sysctl -w net.ipv4.ip_forward=0, out: = 0}
  - {run: cat /proc/sys/net/ipv4/ip_forward, out: '^0$'}
  - {run: echo 1 | tee /proc/sys/net/ipv4/ip_forward, err: Permission denied, exit: 1}
  - {run: echo 1 | sudo tee /proc/sys/net/ipv4/ip_forward; sysctl net.ipv4.ip_forward, out: = 1}
  - {run: tcpdump -c 1, err: don't have permission, exit: 1}
  - {run: conntrack -L, err: must be root, exit: 1}
  - {run: modprobe dummy, err: Operation not permitted, exit: 1}
  - {run: sudo modprobe dummy; lsmod, out: ^dummy}
  - {run: systemctl restart docker, notes: sudo}
  - {run: sudo reboot, notes: ssh node-1 reboot, exit: 1}
