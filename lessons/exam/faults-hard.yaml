# Applications of the fault library with two faults at once. In each pair, the first fault shows first.
format: 1
topic: break-fix-hard
lesson: troubleshooting

tasks:
  - id: incident-a
    title: {en: Incident A, zh-Hans: 故障工单 A}
    combines: fix-service
    pairs:
      - [service-wrong-port, selector-extra-label]
      - [service-wrong-name, target-port-omitted]
      - [service-wrong-protocol, server-on-loopback]
      - [target-port-unknown-name, selector-wrong-value]

  - id: incident-b
    title: {en: Incident B, zh-Hans: 故障工单 B}
    combines: fix-startup
    pairs:
      - [init-waits-for-wrong-name, image-tag-typo]
      - [pull-policy-never, readiness-wrong-path]
      - [command-not-found, liveness-wrong-port]
      - [root-image-as-non-root, memory-limit-too-low]

  - id: incident-c
    title: {en: Incident C, zh-Hans: 故障工单 C}
    combines: fix-settings
    pairs:
      - [configmap-wrong-key, required-variable-misnamed]
      - [service-account-missing, secret-in-other-namespace]

  - id: incident-d
    title: {en: Incident D, zh-Hans: 故障工单 D}
    combines: fix-policy
    ask:
      en: |
        With `~/app.yaml` applied, the Pod `client` in the namespace `<ns>` should reach `<app>`, but this request fails:

        `kubectl exec -n <ns> client -- curl -sS -m 8 http://<app>.default:<port>`

        Make it succeed. Don't let the Pod `guest` reach `<app>`, and don't let `client` reach `guest`. Don't restrict other Pods.
      zh-Hans: |
        应用 `~/app.yaml` 之后，命名空间 `<ns>` 中的 Pod `client` 应该能访问 `<app>`，但下面的请求失败了：

        `kubectl exec -n <ns> client -- curl -sS -m 8 http://<app>.default:<port>`

        请让该请求成功。不要让 Pod `guest` 访问到 `<app>`，也不要让 `client` 访问到 `guest`。不要限制其他 Pod。
    pairs:
      - [policy-blocks-dns, policy-wrong-pod-label]
      - [policy-wrong-namespace-label, policy-uses-service-port]

  - id: incident-e
    title: {en: Incident E, zh-Hans: 故障工单 E}
    combines: fix-ingress
    ask:
      en: |
        With `~/app.yaml` applied, every request for `<app>.<domain>` should reach the Deployment `<app>`. This command should print the nginx welcome page, but it gets an error:

        `curl -sS -m 3 -H 'Host: <app>.<domain>' http://203.0.113.10/index.html`

        Make it succeed. Don't serve the site under other host names.
      zh-Hans: |
        应用 `~/app.yaml` 之后，发往 `<app>.<domain>` 的所有请求都应该到达 Deployment `<app>`。下面的命令应该输出 nginx 欢迎页，却返回了错误：

        `curl -sS -m 3 -H 'Host: <app>.<domain>' http://203.0.113.10/index.html`

        请让该请求成功。不要通过其他主机名提供该站点。
    pairs:
      - [ingress-wrong-class, ingress-wrong-port]
      - [ingress-wrong-host, ingress-wrong-service]

  - id: incident-f
    title: {en: Incident F, zh-Hans: 故障工单 F}
    combines: fix-placement
    pairs:
      - [scheduler-name-unknown, cpu-request-without-unit]
      - [node-selector-mismatch, memory-for-only-one]

  - id: incident-g
    title: {en: Incident G, zh-Hans: 故障工单 G}
    combines: fix-storage
    pairs:
      - [claim-wrong-name, claim-wrong-access-mode]
      - [claim-wrong-class, volume-on-other-node]

  - id: incident-h
    title: {en: Incident H, zh-Hans: 故障工单 H}
    combines: fix-container
    fails: [sh start.sh]
    pairs:
      - [base-image-tag-typo, published-ports-reversed]
      - [copy-source-ignored, container-command-detaches]

  - id: incident-i
    title: {en: Incident I, zh-Hans: 故障工单 I}
    combines: fix-compose
    pairs:
      - [compose-separate-networks, compose-server-on-loopback]
      - [compose-volume-wrong-target, compose-wrong-upstream-port]
      - [compose-health-check-lacks-tool, compose-localhost-upstream]

  - id: incident-j
    title: {en: Incident J, zh-Hans: 故障工单 J}
    combines: fix-names
    pairs:
      - [coredns-scaled-to-zero, short-name-across-namespaces]
      - [dns-policy-default, full-name-without-svc]
