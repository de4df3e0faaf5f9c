- id: proc-sys
  source: https://docs.kernel.org/networking/ip-sysctl.html
  steps:
    - {run: ssh node-1 ls /proc/sys/net/ipv4, out: ip_forward}
    - {run: ssh node-1 cat /proc/sys/net/ipv4/ip_forward, out: '^1\s*$'}
    - {run: "ssh node-1 'echo 0 > /proc/sys/net/ipv4/ip_forward; cat /proc/sys/net/ipv4/ip_forward'", out: '^0\s*$'}
    - {run: ssh node-1 sysctl net.ipv4.ip_forward, out: '= 0'}
    - ssh node-1 'echo 1 | sudo tee /proc/sys/net/ipv4/ip_forward'
    - {run: ssh node-1 sysctl net.ipv4.ip_forward, out: '= 1'}
    - {run: "ssh node-1 'echo on > /proc/sys/net/ipv4/ip_forward'", err: Invalid argument, exit: 1}
    - {run: "ssh node-1 'echo 1 | tee /proc/sys/net/ipv4/forward'", err: No such file, exit: 1}
    - {run: ssh node-1 cat /proc/sys/net/ipv4/conf/flannel.1/proxy_arp, out: '^0\s*$'}
    - {run: "ssh node-1 'echo 10 > /proc/sys/vm/swappiness'", notes: vm.swappiness}

- id: sysctl-folder
  source: https://kubernetes.io/docs/setup/production-environment/container-runtimes/
  steps:
    - {run: "ssh node-1 'echo br_netfilter > /etc/modules-load.d/k8s.conf'", exit: 0}
    - {run: "ssh node-1 'echo net.ipv4.ip_forward=0 > /etc/sysctl.d/k8s.conf'", exit: 0}
    - {run: ssh node-1 sysctl --system, out: 'net.ipv4.ip_forward = 0'}

- id: follow-through-read-only-mount
  source: https://kubernetes.io/docs/concepts/cluster-administration/logging/
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: app}
      spec:
        containers:
          - {name: main, image: "busybox:1.36", command: [sh, -c, "echo first > /logs/a; sleep 1000"], volumeMounts: [{name: logs, mountPath: /logs}]}
          - {name: log, image: "busybox:1.36", command: [tail, -F, /in/a], volumeMounts: [{name: logs, mountPath: /in, readOnly: true}]}
        volumes: [{name: logs, emptyDir: {}}]
  steps:
    - kubectl apply -f pod.yaml
    - sleep 15
    - kubectl exec app -c main -- sh -c 'echo second >> /logs/a'
    - sleep 2
    - {run: kubectl logs app -c log, out: [first, second]}

- id: kubelet-extra-args
  source: https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/kubelet-integration/
  steps:
    - ssh node-1 'echo KUBELET_EXTRA_ARGS=--max-pods=40 > /etc/default/kubelet; systemctl restart kubelet'
    - sleep 15
    - {run: "kubectl get node node-1 -o jsonpath={.status.allocatable.pods}", out: '^40'}
    - ssh node-1 'echo KUBELET_EXTRA_ARGS=--most-pods=40 > /etc/default/kubelet; systemctl restart kubelet'
    - sleep 2
    - {run: ssh node-1 journalctl -u kubelet, out: 'unknown flag: --most-pods'}

- id: source-ranges-annotation
  full: true
  source: k8s.io/cloud-provider/service/helpers/helper.go, GetLoadBalancerSourceRanges
  world: gke
  steps:
    - kubectl create deployment web --image=nginx:1.27
    - kubectl expose deployment web --port=80 --type=LoadBalancer
    - sleep 65
    - {run: curl -s -m 5 203.0.113.10, out: nginx}
    - kubectl annotate service web service.beta.kubernetes.io/load-balancer-source-ranges=198.51.100.0/24
    - sleep 25
    - {run: curl -sS -m 5 203.0.113.10, exit: 28}
    - kubectl patch service web -p '{"spec":{"loadBalancerSourceRanges":["0.0.0.0/0"]}}'
    - sleep 25
    - {run: curl -s -m 5 203.0.113.10, out: nginx}
- id: a-missing-certificate-is-not-renewed
  source: kubernetes/cmd/kubeadm/app/cmd/certs.go, renewCert
  world: kubeadm
  steps:
  - ssh control-plane rm /etc/kubernetes/pki/apiserver.crt
  - {run: ssh control-plane kubeadm certs renew all, out: ['MISSING! certificate for serving the Kubernetes API', serving etcd renewed]}
  - {run: ssh control-plane test -e /etc/kubernetes/pki/apiserver.crt, exit: 1}

- id: a-sibling-of-the-manifest-directory-is-not-watched
  source: kubernetes/pkg/kubelet/config/file_linux.go, doWatch
  world: kubeadm
  kubernetes: '1.34'
  steps:
  - |-
    kubectl run web --image=nginx:1.27 --dry-run=client -o yaml --overrides='{"spec":{"serviceAccountName":"default"}}' | ssh node-1 'cat > /etc/kubernetes/manifests/web.yaml'
  - {run: ssh node-1 journalctl -u kubelet | grep -c 'may not reference', out: ^1$}
  - ssh node-1 mkdir /etc/kubernetes/manifests-backup
  - {run: ssh node-1 journalctl -u kubelet | grep -c 'may not reference', out: ^1$}
