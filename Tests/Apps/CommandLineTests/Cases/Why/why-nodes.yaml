- id: kubelet-problems
  full: true
  source: https://kubernetes.io/docs/tasks/debug/debug-cluster/
  world: kubeadm
  steps:
    - {run: why node/node-1, out: ^No problem found with node/node-1}
    - ssh node-1 sudo systemctl stop kubelet
    - sleep 60
    - kubectl get nodes
    - run: why
      out: ['^Cause: The service kubelet on node-1 is stopped', Node node-1 is not ready, systemctl status kubelet]
    - ssh node-1 sudo sed -i s,pki/ca.crt,pki/root.crt, /var/lib/kubelet/config.yaml
    - ssh node-1 sudo systemctl start kubelet
    - {run: why node/node-1, out: ['^Cause: The kubelet on node-1 exits at startup.*root\.crt', journalctl]}
    - ssh node-1 sudo sed -i s,pki/root.crt,pki/ca.crt, /var/lib/kubelet/config.yaml
    - ssh node-1 sudo sed -i s,:6443,:7443, /etc/kubernetes/kubelet.conf
    - ssh node-1 sudo systemctl restart kubelet
    - {run: why kubelet@node-1, out: '^Cause: /etc/kubernetes/kubelet.conf .*:7443, but .*:6443'}
    - ssh node-1 sudo systemctl disable --now kubelet
    - {run: why kubelet@node-1, out: '^Cause: .* not enabled'}
    - kubectl cordon node-2
    - {run: why node-2, out: '^Note: Node node-2 is cordoned', lacks: '^Cause'}

- id: static-pods-of-the-control-plane
  full: true
  source: https://kubernetes.io/docs/tasks/configure-pod-container/static-pod/
  world: kubeadm
  steps:
    - ssh control-plane sudo mv /etc/kubernetes/manifests/kube-scheduler.yaml /tmp
    - sleep 10; kubectl run idle --image=nginx
    - run: why pod/idle
      out: ['^Cause: /etc/kubernetes/manifests .* no manifest for kube-scheduler', waiting for kube-scheduler]
    - ssh control-plane sudo mv /tmp/kube-scheduler.yaml /etc/kubernetes/manifests
    - ssh control-plane sudo sed -i s,--secure-port,--secure-prot, /etc/kubernetes/manifests/kube-apiserver.yaml; sleep 30
    - {run: changes, out: kubelet@control-plane sees container kube-apiserver .* exit with code 1}
    - {run: kubectl get pods, exit: 1}
    - {run: why, out: ['^Cause: .*secure-prot', crictl], lacks: '^  kubectl'}

- id: pod-on-a-lost-node
  source: https://kubernetes.io/docs/concepts/architecture/nodes/#node-controller
  steps:
    - kubectl run lost --image=nginx --overrides='{"spec":{"nodeName":"node-2"}}'
    - unplug node-2
    - kubectl delete pod lost --wait=false
    - {run: why lost, out: ['^Cause: node-2 is cut off', stays Terminating]}

- id: reads-and-earlier-changes-are-not-causes
  source: docs/reference/prompt.md
  steps:
    - kubectl get nodes
    - {run: why, out: ^No problem found, lacks: kubectl get}
    - kubectl create deployment brief --image=busybox -- sh -c 'sleep 5; exit 3'
    - sleep 40
    - {run: rewind, out: 'Cause: (Container busybox exited with code 3|Its main process ended)'}
    - {run: rewind, lacks: 'Cause: .*binds'}
    - {run: rewind, lacks: 'Cause: .*binds'}
    - {run: rewind, lacks: 'Cause: .*binds'}
    - exit
    - P=brief
    - {run: why deploy/$P, out: '^Cause: .*\b3\b'}
    - {run: why nosuchthing, exit: 2, err: Nothing here is named nosuchthing}

- id: the-nearest-term-and-not-the-last-command
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#node-affinity
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: picky}
      spec:
        containers: [{name: a, image: nginx}]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms:
                - matchExpressions: [{key: gpu, operator: Exists}, {key: rack, operator: Exists}]
                - matchExpressions: [{key: kubernetes.io/os, operator: In, values: [linus]}]
  steps:
    - kubectl apply -f pod.yaml
    - {run: "bash -c 'cat < nofile'", exit: 1, err: nofile}
    - {run: why pods, out: '^Cause: .*linus', lacks: nofile}
