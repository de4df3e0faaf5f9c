- id: policy-stops-a-request-behind-the-service
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/
  world: canal
  files: &policy
    closed.yaml: |
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: closed}
      spec: {podSelector: {matchLabels: {run: api}}}
  steps:
    - kubectl run api --image=nginx:1.27 --port=80 --expose
    - kubectl run probe --image=nginx:1.27
    - kubectl apply -f closed.yaml
    - kubectl exec probe -- curl -s -m 2 api || true
    - {run: picture request, out: [→ Service api, NetworkPolicy closed ✗ Pod api], lacks: not enforced}
    - {run: picture traffic, out: [→ Service api, NetworkPolicy closed ✗ Pod api]}

- id: policy-without-a-plugin
  source: https://kubernetes.io/docs/concepts/services-networking/network-policies/#prerequisites
  files: *policy
  steps:
    - {run: kubectl apply -f closed.yaml, notes: NetworkPolicy enforcement}
    - {run: picture netpol, out: not enforced}

- id: cluster-dns-has-its-own-name
  source: https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
  steps:
    - kubectl run api --image=nginx:1.27 --port=80 --expose
    - kubectl exec api -- getent hosts api.default
    - {run: changes, out: DNS response from kube-dns, lacks: '\blan\b'}

- id: network-edits-are-changes
  source: docs/reference/checks.md, "Events"
  world: netlab-vxlan
  steps:
    - on node1 ip link set flannel.1 mtu 1400
    - {run: changes, out: ip changes a link of node1}
    - on node2 iptables -P FORWARD DROP
    - {run: changes, out: iptables changes the firewall of node2}
    - on pod1 ip route del default
    - {run: changes, out: ip changes the routes of pod1}
    - rewind
    - {run: on pod1 ip route, out: default via}

- id: a-fault-needs-its-own-line
  source: docs/reference/commands.md
  steps:
    - {run: stop kube-scheduler && sleep 5, exit: 2, err: needs its own line}
    - {run: "stop 'kube-scheduler' && sleep 5", exit: 2, err: needs its own line}
    - {run: "stop 'a;b'", exit: 2, err: No component named}

- id: the-last-request-outlasts-a-fault
  source: docs/reference/pictures.md
  steps:
    - kubectl run api --image=nginx:1.27
    - kubectl exec api -- curl -so /dev/null localhost
    - stop kube-scheduler
    - {run: picture request, out: curl localhost HTTP 200}
