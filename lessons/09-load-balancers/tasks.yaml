format: 1
topic: network
lesson: load-balancers

tasks:
  - id: internal-load-balancer
    weight: 5
    step: internal
    vars: {app: [billing, reports, stock], port: [8080, 8081, 9000]}
    world:
      nodes: 2
      cloud: true
      age: 5
      lines: ["kubectl create deployment <app> --image=traefik/whoami:v1.11.0 --replicas=2"]
    title: {en: Create an internal load balancer, zh-Hans: 创建内网负载均衡器}
    ask:
      en: |
        The pods of the Deployment `<app>` listen on port 80. Create a Service named `<app>` that makes them available on port <port> of an internal load balancer.

        This cloud uses the annotation `networking.gke.io/load-balancer-type: Internal`.
      zh-Hans: |
        Deployment `<app>` 的 Pod 监听 80 端口。请创建名为 `<app>` 的 Service，通过内网负载均衡器的 <port> 端口提供访问。

        该云平台使用注解 `networking.gke.io/load-balancer-type: Internal`。
    marks:
      - words: {en: The Service has an internal load balancer with a private address, zh-Hans: Service 使用内网负载均衡器，地址为私有地址}
        when:
          - object: service/<app>
            matches:
              metadata: {annotations: {networking.gke.io/load-balancer-type: {$exists: true}}}
              spec: {type: LoadBalancer}
              status: {loadBalancer: {ingress: {$only: [{ip: {$like: "10.128.*"}}]}}}
      - words: {en: "Port <port> of the load balancer reaches the Deployment's pods", zh-Hans: "通过负载均衡器的 <port> 端口能访问 Deployment 的 Pod"}
        lesson: services
        step: expose
        when:
          - {backends: svc/<app>, matches: {$count: {$atLeast: 2}, $every: {workload: deployment/<app>}}}
          - {output: "on node-1 curl -s -m 2 $(kubectl get service <app> -o jsonpath={.status.loadBalancer.ingress[0].ip}):<port>", contains: "Hostname: <app>-"}
    solution:
      - kubectl expose deployment <app> --type=LoadBalancer --port=<port> --target-port=80 --dry-run=client -o yaml | kubectl annotate --local -f - networking.gke.io/load-balancer-type=Internal -o yaml | kubectl apply -f -
    others:
      - ["kubectl create service loadbalancer <app> --tcp=<port>:80", kubectl annotate service <app> networking.gke.io/load-balancer-type=Internal]
    attempts:
      - {lines: kubectl expose deployment <app> --type=LoadBalancer --port=<port> --target-port=80, earns: 50}
      - {lines: [kubectl expose deployment <app> --type=LoadBalancer --port=<port>, kubectl annotate service <app> networking.gke.io/load-balancer-type=Internal], earns: 50}
    explain:
      en: The Service needs the LoadBalancer type, the annotation and a `targetPort` of 80. In production, set the annotation before you create the Service, so that it never has a public address.
      zh-Hans: Service 的类型应为 LoadBalancer，并带上注解，`targetPort` 设为 80。生产环境中应在创建 Service 之前就写好注解，避免短暂暴露到公网。

  - id: restrict-load-balancer
    weight: 5
    step: source-ranges
    vars: {app: [shop, books, music], net: [0, 64, 128]}
    world:
      nodes: 2
      cloud: true
      age: 5
      lines:
        - kubectl create deployment <app> --image=traefik/whoami:v1.11.0
        - kubectl expose deployment <app> --port=80 --type=LoadBalancer
        - sleep 20
    title: {en: Restrict a load balancer, zh-Hans: 限制负载均衡器的访问来源}
    ask:
      en: |
        The Service `<app>` is open to everyone at 203.0.113.10. Without changing that address, allow only clients from 192.168.56.0/24 (your network) and 198.51.100.<net>/26, and make sure that the pods see each client's real address.
      zh-Hans: |
        Service `<app>` 的地址是 203.0.113.10，目前对所有人开放。请在不改变该地址的前提下，只允许 192.168.56.0/24（你所在的网段）和 198.51.100.<net>/26 访问，并让 Pod 看到客户端的真实地址。
    marks:
      - words: {en: Only the two ranges can use 203.0.113.10, zh-Hans: 只有这两个网段能访问 203.0.113.10}
        when:
          - {sourceRanges: service/<app>, matches: {$only: [192.168.56.0/24, 198.51.100.<net>/26]}}
          - {request: "http://203.0.113.10/", matches: {body: {$contains: "Hostname: <app>-"}}}
          - &same-address {object: service/<app>, matches: {status: {loadBalancer: {ingress: [{ip: 203.0.113.10}]}}}}
      - words: {en: The pods see the real address of clients that connect to 203.0.113.10, zh-Hans: 访问 203.0.113.10 时，Pod 能看到客户端的真实地址}
        step: local
        when:
          - *same-address
          - {output: on lan curl -s -m 2 203.0.113.10, contains: "RemoteAddr: 192.168.56.1:"}
    solution: kubectl patch service <app> -p '{"spec":{"externalTrafficPolicy":"Local","loadBalancerSourceRanges":["192.168.56.0/24","198.51.100.<net>/26"]}}'
    others:
      - - kubectl patch service <app> --type=json -p '[{"op":"add","path":"/spec/loadBalancerSourceRanges","value":["198.51.100.<net>/26","192.168.56.0/24"]}]'
        - "kubectl get service <app> -o yaml | sed 's/externalTrafficPolicy: Cluster/externalTrafficPolicy: Local/' | kubectl replace -f -"
      - - kubectl patch service <app> -p '{"spec":{"externalTrafficPolicy":"Local"}}'
        - kubectl annotate service <app> service.beta.kubernetes.io/load-balancer-source-ranges='192.168.56.128/25, 198.51.100.<net>/26,192.168.56.0/25'
    attempts:
      - lines: kubectl patch service <app> -p '{"spec":{"externalTrafficPolicy":"Local","loadBalancerSourceRanges":["0.0.0.0/0"]}}'
        earns: 50
      - lines: kubectl patch service <app> -p '{"spec":{"internalTrafficPolicy":"Local","loadBalancerSourceRanges":["192.168.56.0/24","198.51.100.<net>/26"]}}'
        earns: 50
    explain:
      en: Set `loadBalancerSourceRanges` and `externalTrafficPolicy` on the existing Service. Recreating the Service would release its address.
      zh-Hans: 直接在现有的 Service 上设置 `loadBalancerSourceRanges` 和 `externalTrafficPolicy`。重建 Service 会释放原来的地址。

  - id: load-balancer-pending
    weight: 6
    step: pending
    vars: {app: [shop, books, music]}
    world:
      nodes: 2
      cloud: true
      age: 5
      lines:
        - on control-plane systemctl stop cloud-controller-manager
        - kubectl create deployment <app> --image=traefik/whoami:v1.11.0
        - kubectl expose deployment <app> --port=80 --type=LoadBalancer
        - sleep 30
    title: {en: Fix a pending external IP, zh-Hans: 修复一直 pending 的外部 IP}
    ask:
      en: |
        This cluster runs in a cloud, but the LoadBalancer Service `<app>` never gets an external IP. Fix the cause, so that its pods respond on port 80 of that IP.

        The control plane components are systemd services on the machine `control-plane`, which you can reach with `ssh`.
      zh-Hans: |
        集群运行在云上，但 LoadBalancer Service `<app>` 始终分不到外部 IP。请排除故障，使客户端能通过外部 IP 的 80 端口访问到 Pod。

        控制平面组件以 systemd 服务的形式运行在机器 `control-plane` 上，可以用 `ssh` 登录。
    marks:
      - words: {en: "The cloud controller manager runs, and `<app>` responds through its load balancer", zh-Hans: "云控制器管理器正在运行，`<app>` 能通过负载均衡器访问"}
        when:
          - {output: on control-plane systemctl is-active cloud-controller-manager, equals: active}
          - {object: service/<app>, matches: {spec: {type: LoadBalancer}, status: {loadBalancer: {ingress: [{ip: {$like: "203.0.113.*"}}]}}}}
          - {output: "curl -s -m 2 $(kubectl get service <app> -o jsonpath={.status.loadBalancer.ingress[0].ip})", contains: "Hostname: <app>-"}
    solution: ssh control-plane systemctl start cloud-controller-manager
    others:
      - [kubectl delete service <app>, ssh control-plane sudo systemctl restart cloud-controller-manager, "kubectl create service loadbalancer <app> --tcp=80:80"]
    attempts:
      - lines: kubectl patch service <app> -p '{"spec":{"externalIPs":["192.168.56.11"]}}'
        earns: 0
      - lines: kubectl patch service <app> --subresource=status --type=merge -p '{"status":{"loadBalancer":{"ingress":[{"ip":"192.168.56.11"}]}}}'
        earns: 0
    explain:
      en: The Service has no events, so no controller is handling it. The cloud controller manager was stopped, and it provisions the load balancer once you start it.
      zh-Hans: Service 没有任何事件，说明没有控制器在处理。原因是云控制器管理器被停掉了，启动后就会自动创建负载均衡器。
