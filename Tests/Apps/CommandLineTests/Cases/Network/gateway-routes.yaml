# Patching routes, and what pictures and explanations say about them.
- id: json-patch-in-yaml
  source: kubectl's RunPatch, and ToJSON in apimachinery's pkg/util/yaml/decoder.go
  steps:
  - kubectl create configmap menu --from-literal=tea=green
  - "kubectl patch configmap menu --type=json -p '[{op: add, path: /data/cake, value: lemon}]'"
  - {run: "kubectl get configmap menu -o jsonpath={.data.cake}", out: lemon}
  - {run: "kubectl patch configmap menu --type=json -p '[{op: add'", err: unable to parse, exit: 1}
  - {run: "kubectl patch configmap menu -p '{data: {cake: plum}}'", err: BadRequest, exit: 1}

- id: listeners-and-namespaces
  source: ParentReference and BackendObjectReference in the Gateway API
  world: exam
  files:
    edge.yaml: |
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: edge}
      spec:
        gatewayClassName: nginx
        listeners:
        - {name: http, port: 80, protocol: HTTP}
        - {name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: tea}]}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: secure}
      spec:
        parentRefs: [{name: edge, sectionName: https}]
        hostnames: [tea.example]
        rules: [{backendRefs: [{name: reviews, namespace: bookshop, port: 8080}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: upgrade}
      spec:
        parentRefs: [{name: edge, sectionName: http}]
        rules: [{filters: [{type: RequestRedirect, requestRedirect: {scheme: https, statusCode: 301}}]}]
      ---
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: routes, namespace: bookshop}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
        to: [{group: "", kind: Service}]
  steps:
  - openssl req -x509 -newkey rsa:2048 -nodes -keyout tea.key -out tea.crt -subj /CN=tea.example -addext subjectAltName=DNS:tea.example
  - kubectl create secret tls tea --cert=tea.crt --key=tea.key
  - kubectl apply -f edge.yaml; sleep 60
  - on lan sh -c "echo $(kubectl get gateway edge -o 'jsonpath={..addresses[0].value}') tea.example >> /etc/hosts"
  - {run: picture httproute/secure, out: reviews-, lacks: doesn't exist}
  - {run: "picture request/http://tea.example", out: ["301", upgrade], lacks: [secure, reviews, doesn't exist]}
  - {run: "picture request/https://tea.example", out: [secure, reviews], lacks: upgrade}
  - {run: why httproute/upgrade, lacks: Service}
  - {run: "on lan curl -sS https://tea.example/", err: self-signed, exit: 60}
  - {run: why, out: 'fails\s+verification:\s+self-signed', lacks: 'not\s+valid'}
  - kubectl delete referencegrant routes -n bookshop
  - {run: "on lan curl -skI https://tea.example/", out: HTTP/2 500}
  - run: why
    out: ['^Cause: No ReferenceGrant lets HTTPRoute secure', '^Fix: Create a ReferenceGrant in bookshop']
    lacks: ['not\s+in\s+effect', '^Origin']
  - {run: why httproute/secure, out: '^Cause: No ReferenceGrant lets HTTPRoute secure'}
