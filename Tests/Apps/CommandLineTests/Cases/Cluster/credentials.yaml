- id: kubeconfig-is-a-file
  source: https://kubernetes.io/docs/concepts/configuration/organize-cluster-access-kubeconfig/
  steps:
  - {run: ls -a ~; ls -l ~/.kube, out: ['\.kube\n', '-rw------- .* config']}
  - {run: "grep client-certificate-data ~/.kube/config | awk '{print $2}' | base64 -d | openssl x509 -noout -subject", out: kubernetes-admin}
  - {run: 'grep -rl current-context .', lacks: config, exit: 1}
  - mv ~/.kube/config moved
  - {run: kubectl get nodes, err: 'localhost:8080 was refused', exit: 1}
  - {run: kubectl config current-context, err: not set, exit: 1}
  - {run: KUBECONFIG=absent:moved kubectl get nodes, out: node-3, exit: 0}
  - {run: ssh node-2 kubectl get nodes, out: node-3, exit: 0}
  - rm -r ~/.kube
  - kubectl config set-cluster lab --server=https://127.0.0.1:6443
  - {run: cat ~/.kube/config, out: 'name: lab', lacks: kubernetes-admin}
  - cp moved ~/.kube/config
  - {run: sudo kubectl get nodes, out: node-3, exit: 0}
  - {run: HOME=/tmp kubectl get nodes, err: 'localhost:8080', exit: 1}
  - "sed -i 's/^current-context:.*/current-context: gone/' ~/.kube/config"
  - {run: kubectl get nodes, err: 'context was not found for specified context: gone', exit: 1}

- id: server-and-authority
  full: true
  source: client-go, tools/clientcmd/client_config.go and transport/transport.go
  world: kubeadm
  steps:
  - {run: 'kubectl get nodes -s https://192.168.56.10:6443', out: node-2, exit: 0}
  - {run: 'kubectl get nodes -s https://192.168.56.11:6443', err: '192.168.56.11:6443 was refused', exit: 1}
  - {run: 'kubectl get nodes -s https://192.168.56.77:6443', err: 'dial tcp 192.168.56.77:6443: connect: no route to host', exit: 1}
  - {run: 'kubectl get nodes -s https://nowhere.invalid:6443', err: 'lookup nowhere.invalid', exit: 1}
  - {run: 'ssh node-1 kubectl get nodes -s https://127.0.0.1:6443', err: was refused, exit: 1}
  - {run: ssh node-1 kubectl cluster-info, out: 'https://192.168.56.10:6443', exit: 0}
  - kubectl config view > redacted
  - {run: kubectl get nodes --kubeconfig redacted, err: PEM, exit: 1}
  - {run: 'kubectl --kubeconfig /dev/null -s https://127.0.0.1:6443 --token $(kubectl create token default) get pods', err: unknown authority, exit: 1}
  - {run: 'kubectl --kubeconfig /dev/null -s https://127.0.0.1:6443 --insecure-skip-tls-verify --token $(kubectl create token default) get pods', err: Forbidden, exit: 1}
  - {run: ssh control-plane kubectl get nodes --certificate-authority /etc/kubernetes/pki/etcd/ca.crt, err: unknown authority, exit: 1}
  - {run: ssh control-plane kubectl get nodes --certificate-authority /etc/kubernetes/pki/ca.crt, out: node-2, exit: 0}
  - ssh control-plane 'cp /etc/kubernetes/scheduler.conf ~/.kube/config'
  - {run: ssh control-plane kubectl auth whoami, out: 'system:kube-scheduler'}

- id: service-account-in-a-small-world
  source: https://kubernetes.io/docs/reference/kubectl/#in-cluster-authentication-and-namespace-overrides
  steps:
  - kubectl create namespace ops
  - kubectl -n ops run cli --image=bitnami/kubectl --command -- sleep 3600
  - kubectl -n ops wait --for=condition=Ready pod/cli
  - {run: kubectl -n ops exec cli -- kubectl get pods, err: 'serviceaccount:ops:default" cannot list .* namespace "ops"', exit: 1}
  - kubectl -n ops create rolebinding look --clusterrole=view --serviceaccount=ops:default
  - {run: kubectl -n ops exec cli -- kubectl get pods, out: cli +1/1, exit: 0}
  - {run: kubectl -n ops exec cli -- env POD_NAMESPACE=default kubectl get pods, err: 'namespace "default"', exit: 1}
  - {run: kubectl -n ops exec cli -- env KUBERNETES_SERVICE_HOST= kubectl get pods, err: 'localhost:8080', exit: 1}
  # https://github.com/kubernetes/kubernetes/issues/93474
  - {run: kubectl -n ops exec cli -- kubectl get pods --request-timeout=5s, err: 'localhost:8080', exit: 1}
  - run: >-
      kubectl -n ops exec cli -- sh -c 'cd /var/run/secrets/kubernetes.io/serviceaccount;
      curl -s --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://$KUBERNETES_SERVICE_HOST/api/v1/namespaces/ops/pods'
    out: PodList
  - {run: kubectl -n ops exec cli -- sh -c 'kubectl config set-credentials me --token=x; cat /.kube/config', out: 'token: x', exit: 0}
  - |-
    kubectl run bare --image=bitnami/kubectl --overrides='{"spec":{"automountServiceAccountToken":false}}' --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/bare
  - {run: kubectl exec bare -- kubectl get pods, err: 'localhost:8080', exit: 1}

- id: managed-control-plane-from-a-pod
  source: https://kubernetes.io/docs/tasks/run-application/access-api-from-pod/
  world: gke
  steps:
  - kubectl run cli --image=bitnami/kubectl --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/cli
  - {run: kubectl exec cli -- kubectl auth whoami, out: 'system:serviceaccount:default:default', exit: 0}

- id: egress-policy-blocks-kubectl
  full: true
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#default-deny-all-egress-traffic
  world: canal
  files:
    deny.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: deny}
      spec: {podSelector: {}, policyTypes: [Egress]}
  steps:
  - kubectl run cli --image=bitnami/kubectl --command -- sleep 3600
  - kubectl wait --for=condition=Ready pod/cli
  - {run: kubectl exec cli -- kubectl version, out: Server Version, exit: 0}
  - kubectl apply -f deny.yaml
  - {run: kubectl exec cli -- kubectl get pods, err: 'dial tcp 10.96.0.1:443: i/o timeout', exit: 1}

- id: kubectl-in-a-docker-container
  source: https://hub.docker.com/r/bitnami/kubectl
  steps:
  - {run: docker run --rm bitnami/kubectl get nodes, err: 'localhost:8080', exit: 1}
  - {run: 'docker run --rm --network host -v ~/.kube/config:/.kube/config bitnami/kubectl get nodes', err: permission denied, exit: 1}
  - {run: 'docker run --rm --network host -u 1000 -v ~/.kube:/.kube bitnami/kubectl get nodes', out: node-3, exit: 0}
  - cp ~/.kube/config shared; chmod 644 shared
  - {run: 'docker run --rm -v $PWD/shared:/.kube/config bitnami/kubectl get nodes', err: '127.0.0.1:6443 was refused', exit: 1}
  - {run: 'docker run --rm --network host -v $PWD/shared:/.kube/config bitnami/kubectl get nodes', out: node-3, exit: 0}

- id: kubeadm-needs-a-kubeconfig
  full: true
  source: kubeadm, cmd/kubeadm/app/cmd/util/cmdutil.go
  world: kubeadm
  steps:
  - {run: ssh node-1 'rm -r ~/.kube; kubeadm token create', err: 'failed to load admin kubeconfig: open /root/.kube/config', exit: 1}
  - {run: ssh node-1 kubeadm upgrade plan, err: 'admin.conf: no such file', exit: 1}
  - {run: ssh control-plane 'rm -r ~/.kube; kubeadm token create', out: '\w{6}\.\w{16}', exit: 0}

- id: etcdctl-needs-etcds-certificates
  full: true
  source: https://kubernetes.io/docs/setup/best-practices/certificates/
  world: kubeadm
  steps:
  - {run: ssh control-plane 'cd /etc/kubernetes/pki; etcdctl --cacert ca.crt --cert apiserver.crt --key apiserver.key member list', err: deadline exceeded, exit: 1}
  - {run: ssh control-plane 'cd /etc/kubernetes/pki/etcd; etcdctl --cacert ca.crt --cert server.crt --key peer.key member list', err: does not match, exit: 128}
  - ssh control-plane 'cp /etc/kubernetes/pki/etcd/* /tmp'
  - {run: "ssh control-plane 'cd /tmp; etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://192.168.56.10:2379 get /registry/namespaces/default --keys-only'", out: /registry, exit: 0}
  - {run: "ssh control-plane 'cd /tmp; etcdctl --cacert ca.crt --cert peer.crt --key peer.key --endpoints https://127.0.0.1:2399 get a'", err: deadline exceeded, exit: 1}

- id: signature-failure-names-the-signed-certificate
  source: openssl/openssl, internal_verify in crypto/x509/x509_vfy.c
  steps:
  - for n in a b; do openssl req -x509 -newkey rsa:2048 -nodes -keyout $n.key -out $n.crt -subj /CN=ca 2>/dev/null; done
  - openssl req -new -newkey rsa:2048 -nodes -keyout c.key -out c.csr -subj /CN=leaf 2>/dev/null
  - openssl x509 -req -in c.csr -CA a.crt -CAkey a.key -out c.crt
  - {run: openssl verify -CAfile b.crt c.crt 2>&1, exit: 2, out: 'CN ?= ?leaf\nerror 7 at 0 depth'}
