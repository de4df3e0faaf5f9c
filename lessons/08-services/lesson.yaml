# Services: an address that no device has, the rules that stand behind it, and its name.
# The rules are those that kube-proxy 1.32 writes in its iptables mode (compared with pkg/proxy/iptables), and the frames
# those of a real kernel with such rules. "service" is https://kubernetes.io/docs/concepts/services-networking/service/,
# "virtual IPs" is https://kubernetes.io/docs/reference/networking/virtual-ips/, and "dns" is
# https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/.
format: 1
id: services
version: 1
title: {en: Services, zh-Hans: Service}
minutes: 30
needs: [selectors, pod-network]
world:
  nodes: 2
  age: 120
  objects: [dns.yaml, web.yaml, cart.yaml]
  files: [slow.yaml, api.yaml, door.yaml]

steps:
  - id: scene
    kind: text
    claims:
      - {count: pods, selector: app=web, equals: 3}
      - {object: service/web, path: .spec.clusterIP, equals: 10.96.7.7}
      - {output: on client curl -s http://web, contains: Welcome to nginx}

  # virtual IPs: "Unlike Pod IP addresses, which actually route to a fixed destination, Service IPs are not actually answered
  # by a single host." In ipvs mode a dummy device, kube-ipvs0, has them.
  - id: address
    kind: predict
    form: choice
    experiment:
      - on node-1 ip -4 -o addr | cut -d' ' -f2-7
      - on node-2 ip -4 -o addr | cut -d' ' -f2-7
      - on client curl -s http://10.96.7.7 | grep title
    answer:
      choices:
        - id: a
          when: [{output: on node-2 ip addr, contains: 10.96.7.7}, {not: [{output: on node-1 ip addr, contains: 10.96.7.7}]}]
        - id: b
          when: [{output: on node-1 ip addr, contains: 10.96.7.7}]
        - id: c
          when: [{not: [{output: on node-1 ip addr, contains: 10.96.7.7}]}, {not: [{output: on node-2 ip addr, contains: 10.96.7.7}]}]
    wrong: [a, b]

  # DNAT happens on the client's node, in PREROUTING, and is undone there for the answers (conntrack): measured.
  - id: packet
    kind: walk
    run: trace client svc/web
    pauses:
      - id: left
        hop: "*/client/eth0 out TCP"
        claims:
          - {output: "trace --list client svc/web */client/eth0 out TCP", contains: "> 10.96.7.7"}
      - id: changed
        hop: node-1/cni0 in TCP
        claims:
          - {not: [{output: trace --list client svc/web node-1/cni0 in TCP, contains: 10.96.7.7}]}
      - id: back
        hop: "*/client/eth0 in TCP"
        claims:
          - {output: "trace --list client svc/web */client/eth0 in TCP", contains: "10.96.7.7 >"}
    proves:
      - {lines: trace --list --no-headers client svc/web node-2/* TCP 10.96.7.7, equals: 0}

  # pkg/proxy/iptables, writeServiceToEndpointRules: each rule but the last holds with 1/n of what is left.
  - id: shares
    kind: predict
    form: choice
    claims:
      - {lines: "on node-1 iptables-save -t nat | grep 'default/web ->'", equals: 3}
    experiment:
      - on node-1 iptables-save -t nat | grep 'default/web ->' | cut -d' ' -f8,13,14
      - load 300 client http://web
    answer:
      choices:
        - id: a
          when: [{output: "on node-1 iptables-save -t nat | grep 'default/web ->' | sed -n 2p", contains: "probability 0.3333"}]
        - id: b
          when: [{output: "on node-1 iptables-save -t nat | grep 'default/web ->' | sed -n 2p", contains: "probability 0.5000"}]
        - id: c
          when: [{not: [{output: "on node-1 iptables-save -t nat | grep 'default/web ->' | sed -n 2p", contains: probability}]}]
    wrong: [a, c]

  # The rules of a Service are for its ports and protocols; ICMP has neither (service, "Protocols"). Measured: such a packet
  # leaves by the default route.
  - id: ping
    kind: predict
    form: choice
    experiment:
      - on client ping -c 1 -W 1 10.96.7.7
      - on client curl -s http://10.96.7.7 | grep title
    answer:
      choices:
        - id: a
          when: [{output: on client ping -c 1 -W 1 10.96.7.7, contains: " 1 received"}]
        - id: b
          when: [{output: on client ping -c 1 -W 1 10.96.7.7, contains: " 0 received"}]
    wrong: [a]

  # virtual IPs: kube-proxy "watches for the addition and removal of Service and EndpointSlice objects" and installs rules.
  - id: kube-proxy
    kind: predict
    form: choice
    experiment:
      - stop kube-proxy@node-1
      - on client curl -s http://web | grep title
    answer:
      choices:
        - id: a
          when: [{not: [{output: on client curl -s -m 2 http://web, contains: Welcome}]}]
        - id: b
          when: [{output: on client curl -s -m 2 http://web, contains: Welcome}]
    wrong: [a]
    proves:
      - {output: "kubectl scale deployment web --replicas=5 && sleep 10 && on node-1 iptables-save -t nat | grep -c 'default/web ->'", contains: "3"}
      - {output: "kubectl scale deployment web --replicas=5 && sleep 10 && on node-2 iptables-save -t nat | grep -c 'default/web ->'", contains: "5"}

  # service, "EndpointSlices"; https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/#conditions
  - id: ready
    kind: predict
    form: number
    world: fresh
    experiment:
      - kubectl apply -f slow.yaml
      - kubectl get pods -l app=web
      - on node-1 iptables-save -t nat | grep 'default/web ->' | cut -d' ' -f8
    answer: {count: "on node-1 iptables-save -t nat | grep 'default/web ->'"}
    wrong: [4, 1]
    proves:
      - {output: "kubectl get endpointslices -l kubernetes.io/service-name=web -o yaml", contains: "ready: false"}
      - {object: pod/slow, path: .status.phase, equals: Running}

  # pkg/proxy/iptables: "has no endpoints" leads to REJECT, which answers a connection with ICMP port unreachable: measured.
  - id: nobody
    kind: predict
    form: choice
    experiment:
      - kubectl scale deployment web --replicas=0
      - on client curl -m 3 http://web
      - on node-1 iptables-save -t filter | grep 'default/web '
    answer:
      choices:
        - id: a
          when: [{output: "on client curl -m 3 http://web 2>&1", contains: (28)}]
        - id: b
          when: [{output: "on client curl -m 3 http://web 2>&1", contains: (7)}]
        - id: c
          when: [{output: "on client curl -m 3 http://web 2>&1", contains: "503"}]
    wrong: [a, c]

  # https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/: first the selector, then the target port.
  - id: repair
    kind: task
    points: 6
    world: fresh
    before: kubectl apply -f api.yaml
    checks:
      - {output: on client curl -s -m 2 http://api, contains: Welcome to nginx}
      - {count: pods, selector: app=api, equals: 2}
      - {object: deploy/api, path: .spec.template.metadata.labels.tier, equals: back}
      - {object: service/api, path: ".spec.ports[0].port", equals: 80}
    hints:
      - id: pods-changed
        prompt: true
        when: [{not: [{count: pods, selector: "app=api,tier=back", equals: 2}]}]
      - id: front-door
        prompt: true
        when: [{not: [{object: service/api, path: ".spec.ports[0].port", equals: 80}]}]
      - id: new-pods
        prompt: true
        when: [{typed: "kubectl delete pod*"}, {failed: false}]
      - id: nobody-chosen
        prompt: true
        when: [{output: kubectl get endpoints api, contains: <none>}]
      - id: closed-port
        prompt: true
        when: [{output: kubectl get endpoints api, contains: ":8080"}]
      - id: two-questions
      - id: the-lines
    solution: kubectl patch service api -p '{"spec":{"selector":{"tier":"back"},"ports":[{"port":80,"targetPort":80}]}}'
    others:
      - ["kubectl delete service api && kubectl expose deployment api --port=80"]
    attempts:
      - lines: kubectl delete pod -l app=api
        draws: new-pods
      - lines: kubectl patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
        draws: nobody-chosen
      - lines: kubectl patch service api -p '{"spec":{"selector":{"tier":"back"}}}'
        draws: closed-port
      - lines: kubectl scale deployment api --replicas=4
        draws: pods-changed

  # dns: "A DNS query may return different results based on the namespace of the Pod making it."
  - id: names
    kind: predict
    form: choice
    world: fresh
    claims:
      - {output: kubectl get services -n shop, contains: cart}
    experiment:
      - kubectl exec client -- cat /etc/resolv.conf
      - on client getent hosts cart.shop
      - on client curl -s http://cart.shop | grep title
    answer:
      choices:
        - id: a
          when: [{output: on client curl -s -m 2 http://cart, contains: Welcome}]
        - id: b
          when: [{output: on client curl -s -m 2 http://cart.shop, contains: Welcome}]
        - id: c
          when: [{output: on client curl -s -m 2 http://shop.cart, contains: Welcome}]
    wrong: [a, c]
    proves:
      - {output: on client getent hosts cart.shop, contains: cart.shop.svc.cluster.local}
      - {output: "on node-1 getent hosts cart.shop || echo unknown", contains: unknown}

  # service, "Environment variables": "you must create the Service before the client Pods come into existence".
  - id: environment
    kind: predict
    form: choice
    claims:
      - {output: kubectl exec client -- env, contains: KUBERNETES_SERVICE_HOST}
    experiment:
      - kubectl expose deployment web --name=late --port=80
      - kubectl exec client -- env | grep SERVICE_HOST
      - on client getent hosts late
    answer:
      choices:
        - id: a
          when: [{output: kubectl exec client -- env, contains: LATE_SERVICE_HOST}]
        - id: b
          when: [{not: [{output: kubectl exec client -- env, contains: LATE_SERVICE_HOST}]}]
    wrong: [a]
    proves:
      - {output: "kubectl run new --image=busybox:1.36 --command -- sleep 999 && kubectl wait --for=condition=Ready pod/new && kubectl exec new -- env", contains: LATE_SERVICE_HOST}

  # service, "type: NodePort": "Every node in the cluster configures itself to listen on that assigned port and to forward
  # traffic to one of the ready endpoints". virtual IPs, "External traffic policy".
  - id: door
    kind: predict
    form: choice
    needs:
      - {count: pods, selector: app=web, equals: 3}
      - {object: service/door, exists: false}
    claims:
      - {lines: "kubectl get pods -l app=web -o wide | grep node-2", equals: 3}
    experiment:
      - kubectl apply -f door.yaml
      - on lan curl -s http://192.168.56.11:30080 | grep title
    answer:
      choices:
        - id: a
          when: [{not: [{output: "on lan curl -s -m 2 http://192.168.56.11:30080", contains: Welcome}]}]
        - id: b
          when: [{output: "on lan curl -s -m 2 http://192.168.56.11:30080", contains: Welcome}]
    wrong: [a]
    proves:
      - not: [{output: "kubectl patch service door -p '{\"spec\":{\"externalTrafficPolicy\":\"Local\"}}' && on lan curl -s -m 2 http://192.168.56.11:30080", contains: Welcome}]

  # `kubectl create service` writes the selector app=NAME: https://kubernetes.io/docs/reference/kubectl/generated/kubectl_create/.
  - id: open
    kind: task
    points: 6
    world: fresh
    checks:
      - {output: "on lan curl -s -m 2 http://192.168.56.11:30090", contains: Welcome to nginx}
      - {output: "kubectl get service cart -n shop -o jsonpath={.spec.type}", equals: ClusterIP}
      - {output: on client curl -s -m 2 http://cart.shop, contains: Welcome to nginx}
    hints:
      - id: cart-changed
        prompt: true
        when: [{not: [{output: "kubectl get service cart -n shop -o jsonpath={.spec.type}", equals: ClusterIP}]}]
      - id: wrong-namespace
        prompt: true
        when: [{output: kubectl get services, contains: ":30090"}]
      - id: empty-behind
        prompt: true
        when: [{output: kubectl get services -n shop, contains: ":30090"}]
      - id: other-port
        prompt: true
        when: [{output: kubectl get services -n shop, contains: NodePort}]
      - id: second-service
      - id: two-lines
    solution: kubectl create service nodeport door -n shop --tcp=80 --node-port=30090 && kubectl set selector service door app=cart -n shop
    others:
      - ["kubectl expose deployment cart -n shop --name=door --type=NodePort --port=80 --overrides='{\"spec\":{\"ports\":[{\"port\":80,\"nodePort\":30090}]}}'"]
    attempts:
      - lines: kubectl create service nodeport door -n shop --tcp=80 --node-port=30090
        draws: empty-behind
      - lines: kubectl expose deployment cart -n shop --name=door --type=NodePort --port=80
        draws: other-port
      - lines: "kubectl patch service cart -n shop -p '{\"spec\":{\"type\":\"NodePort\",\"ports\":[{\"port\":80,\"nodePort\":30090}]}}'"
        draws: cart-changed
      - lines: kubectl create service nodeport cart --tcp=80 --node-port=30090
        draws: wrong-namespace

  - id: summary
    kind: text
