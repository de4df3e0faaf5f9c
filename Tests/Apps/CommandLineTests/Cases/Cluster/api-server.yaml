- id: custom-schemas
  source: Run on a Kubernetes 1.34.3 control plane.
  kubernetes: "1.34"
  files:
    crd.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: kites.toys.example}
      spec:
        group: toys.example
        scope: Namespaced
        names: {plural: kites, kind: Kite}
        versions:
        - name: v1
          served: true
          storage: true
          schema:
            openAPIV3Schema:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                spec: {type: object, properties: {span: {type: integer}}}
                bare: {type: object}
                tails: {type: array, x-kubernetes-preserve-unknown-fields: true, items: {type: object}}
    kite.yaml: |
      apiVersion: toys.example/v1
      kind: Kite
      metadata: {name: red}
      extra: {knots: 3}
      tails: [{length: 2}]
      spec: {span: 1, color: red}
      bare: {lost: true}
  steps:
  - kubectl apply -f crd.yaml
  - {run: kubectl apply -f kite.yaml, exit: 1, err: 'strict decoding error: unknown field "bare.lost", unknown field "spec.color"$'}
  - run: kubectl create -f kite.yaml --validate=false --dry-run=server -o jsonpath='{.extra} {.tails} {.spec} {.bare}'
    out: &pruned '^\{"knots":3\} \[\{"length":2\}\] \{"span":1\} \{\}$'
  - {run: "kubectl apply --server-side -f kite.yaml -o jsonpath='{.extra} {.tails} {.spec} {.bare}'", out: *pruned}
  - {run: "kubectl patch kite red --type=merge -p '{\"new\":1}' -o jsonpath={.new}", out: ^1$, lacks: Warning}

- id: apply-schema-check
  source: Run on a Kubernetes 1.34.3 control plane with Helm 4.2.0.
  kubernetes: "1.34"
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: c, image: nginx, FIELD}]}
    chart/Chart.yaml: "{apiVersion: v2, name: chart, version: 0.1.0}"
    chart/templates/map.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: size}
      data:
        size: {{ .Values.size }}
  steps:
  - 'try() { sed "s/FIELD/$1/" pod.yaml | kubectl apply --server-side --validate=false -f -; }'
  - run: "try 'pull: Always'"
    exit: 1
    err: '^Error from server: failed to create typed patch object \(default/a; /v1, Kind=Pod\): .spec.containers\[name="c"\].pull: field not declared in schema$'
  - {run: "try 'ports: [{containerPort: 80}, {containerPort: 80}]'", exit: 1, err: 'ports: duplicate entries for key \[containerPort=80,protocol="TCP"\]'}
  - run: "try 'args: [5], command: sleep'"
    exit: 1
    err: ['\): errors:$', '^  .*args\[0\]: expected string, got &value.valueUnstructured\{Value:5\}$', 'command: expected list, got &\{sleep\}']
  - {run: "try 'resources: {limits: {cpu: much}}'", exit: 1, err: 'failed to convert new object .* quantities must match'}
  - helm install one ./chart --set size=big
  - {run: helm upgrade one ./chart --set size=2, exit: 1, err: 'UPGRADE FAILED: .*typed patch object .*: .data.size: expected string'}

- id: autoscaling-v1
  source: Run on a Kubernetes 1.34.3 control plane.
  kubernetes: "1.34"
  files:
    chart/Chart.yaml: "{apiVersion: v2, name: chart, version: 0.1.0}"
    chart/templates/h.yaml: |
      apiVersion: autoscaling/v1
      kind: HorizontalPodAutoscaler
      metadata: {name: h}
      spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: h}, maxReplicas: 3, targetCPUUtilizationPercentage: 55}
  steps:
  - F=chart/templates/h.yaml
  - {run: kubectl apply -f $F -o yaml, out: ['^apiVersion: autoscaling/v1', '^  targetCPUUtilizationPercentage: 55'], lacks: metrics}
  - {run: kubectl apply -f $F, out: unchanged}
  - kubectl patch hpa h -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":9}}}}'
  - {run: sed s/55/45/ $F | kubectl apply -f -, out: configured}
  - {run: kubectl get hpa.v1.autoscaling h -o yaml, out: ['^apiVersion: autoscaling/v2', 'averageUtilization: 45', 'stabilizationWindowSeconds: 9']}
  - {run: "kubectl get horizontalpodautoscalers.v1.autoscaling -o jsonpath={..targetCPUUtilizationPercentage}", out: ^45$}
  - {run: kubectl get --raw /apis/autoscaling/v1, out: horizontalpodautoscalers}
  - {run: kubectl describe -f $F, out: / 45%}
  - {run: kubectl get --raw /apis/autoscaling/v1/horizontalpodautoscalers, out: '"apiVersion":"autoscaling/v1".*Percentage":45'}
  - {run: "sed 's/maxReplicas/metrics: [], &/' $F | kubectl apply -f -", exit: 1, err: unknown field "spec.metrics"}
  - {run: kubectl delete -f $F && helm install one ./chart && kubectl get hpa, out: /55%}

- id: autoscalers-conflict
  source: Run on a Kubernetes 1.34.3 control plane.
  steps:
  - kubectl create deployment shop --image=nginx
  - kubectl autoscale deployment shop --max=3; kubectl autoscale deployment shop --max=5 --name=second; sleep 16
  - run: kubectl describe hpa shop
    out:
    - 'ScalingActive +False +AmbiguousSelector +pods by selector app=shop are controlled by multiple HPAs: \[default/second default/shop\]'
    - Warning +FailedComputeMetricsReplicas .*multiple HPAs
  - {run: "kubectl delete hpa second; sleep 16; kubectl get hpa shop -o jsonpath={..reason}", out: SucceededGetScale, lacks: Ambiguous}

- id: mirrored-endpoints
  source: Run on a Kubernetes 1.34.3 control plane; pkg/controller/endpointslicemirroring.
  files:
    db.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: db}
      spec: {ports: [{port: 3306}]}
      ---
      apiVersion: v1
      kind: Endpoints
      metadata: {name: db, labels: {tier: data}}
      subsets: [{addresses: [{ip: 192.0.2.1}], notReadyAddresses: [{ip: 192.0.2.9}], ports: [{port: 3306}]}]
  steps:
  - kubectl apply -f db.yaml
  - sed s/2.1}/2.2}/ db.yaml | kubectl apply -f -
  - {run: kubectl describe service db, out: '^Endpoints: +192.0.2.2:3306$'}
  - kubectl label endpoints db endpointslice.kubernetes.io/skip-mirror=true
  - &none {run: kubectl get endpointslices -l endpointslice.kubernetes.io/managed-by=endpointslicemirroring-controller.k8s.io, err: No resources}
  - kubectl label endpoints db endpointslice.kubernetes.io/skip-mirror-
  - {run: kubectl get endpointslices -l tier=data, out: '^db-\w{5} +IPv4 +3306 +192.0.2.2,192.0.2.9'}
  - kubectl delete endpoints db
  - *none
  - kubectl apply -f db.yaml
  - kubectl set selector service db app=db
  - *none

- id: watches
  source: Run on a Kubernetes 1.34.3 control plane.
  steps:
  - kubectl create configmap w; kubectl patch configmap w -p '{"metadata":{"labels":{"s":"1"},"finalizers":["a.b/c"]}}'
  - W="/api/v1/namespaces/default/configmaps?watch=1&resourceVersion=$(kubectl get configmap w -o jsonpath={..resourceVersion})"
  - kubectl label configmap w s=2 --overwrite; kubectl delete configmap w --wait=false
  - kubectl patch configmap w -p '{"metadata":{"finalizers":null}}'
  - {run: 'kubectl get --raw "$W&timeoutSeconds=1" | jq -r .type | xargs', out: ^MODIFIED MODIFIED DELETED$}
  - {run: 'kubectl get --raw "$W&timeoutSeconds=1&labelSelector=s=1"', out: '^\{"type":"DELETED".*"labels":\{"s":"1"\}', lacks: MODIFIED}
  - {run: 'kubectl get --raw "$W&timeoutSeconds=soon"', exit: 1, err: BadRequest.*invalid syntax}
  - kubectl proxy &
  - {run: 'curl -si "localhost:8001$W&timeoutSeconds=2"; echo done', out: ['^Transfer-Encoding: chunked', '"DELETED"', ^done], lacks: Ctrl-C}
  - {run: 'curl -s -m 1 "localhost:8001$W"', exit: 28, out: '"DELETED"'}
  - {run: 'wget -qO- "localhost:8001$W&timeoutSeconds=1"', out: '"DELETED"'}
  - curl -sN 'localhost:8001/api/v1/watch/namespaces/default/secrets' &
  - {run: kubectl create secret generic late, out: '^\{"type":"ADDED".*"name":"late"'}

- id: validation
  source: Run on a Kubernetes 1.34.3 control plane.
  kubernetes: "1.34"
  files: &workloads
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: a}
      spec: {containers: [{name: c, image: nginx}], FIELD}
    service.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: a}
      spec: {FIELD, ports: [{name: t, port: 53}]}
    set.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: a}
      spec:
        selector: {matchLabels: {a: b}}
        template:
          metadata: {labels: {a: b}}
          spec: {containers: [{name: c, image: nginx, volumeMounts: [{name: FIELD, mountPath: /d}]}]}
        volumeClaimTemplates: [{metadata: {name: disk}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
  steps:
  - &try 'try() { sed "s/FIELD/$2/" $1.yaml | kubectl create --dry-run=server -f - -o jsonpath={.spec}; }'
  - try set disk
  - {run: try set disc, exit: 1, err: 'volumeMounts\[0\].name: Not found: "disc"'}
  - {run: "try pod 'ephemeralContainers: [{name: e, image: busybox}]'", exit: 1, err: 'Forbidden: cannot be set on create'}
  - run: "try pod 'topologySpreadConstraints: [{maxSkew: 1, topologyKey: z, whenUnsatisfiable: DoNotSchedule}]'"
    err: '^Warning: spec.topologySpreadConstraints\[0\].labelSelector: a null labelSelector results in matching no pod'
  - run: "try pod 'affinity: {podAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {}}]}}'"
    exit: 1
    err: 'podAffinityTerm.topologyKey: Required value'
  - run: "try pod 'initContainers: [{name: i, image: nginx, restartPolicy: Always, startupProbe: {tcpSocket: {port: \"80\"}}}]'"
    exit: 1
    err: 'tcpSocket.port: Invalid value: "80": must contain at least one letter'
  - {run: "try service 'ipFamilies: [IPv6]'", exit: 1, err: 'ipFamilies\[0\]: Invalid value: "IPv6": not configured on this cluster'}
  - {run: "try service 'ipFamilyPolicy: RequireDualStack'", exit: 1, err: not configured for dual-stack}
  - {run: "try service 'ipFamilyPolicy: PreferDualStack'", out: '"ipFamilies":\["IPv4"\]'}
  - {run: "try service 'clusterIP: None'", out: '"ipFamilies":\["IPv4","IPv6"\],"ipFamilyPolicy":"RequireDualStack"'}
  - "try service 'type: ExternalName, externalName: db.example.com.'"
  - {run: "try service 'externalName: db.example.com'", err: '^Warning: spec.externalName is ignored'}
  - run: >-
      echo '{"apiVersion":"v1","kind":"LimitRange","metadata":{"name":"a"},"spec":{"limits":[{"type":"Container",
      "default":{"cpu":1},"defaultRequest":{"cpu":2}}]}}' | kubectl create -f -
    exit: 1
    err: 'defaultRequest\[cpu\]: Invalid value: "2": default request value 2 is greater than default limit value 1'

- id: older-validation
  kubernetes: "1.32"
  source: Run on a Kubernetes 1.32.13 control plane.
  files: *workloads
  steps:
  - *try
  - {run: try set disc, out: '"name":"disc"'}
  - {run: "try pod 'initContainers: [{name: i, image: nginx, restartPolicy: Never}]'", exit: 1, err: 'supported values: "Always"'}

- id: go-yaml
  source: Run with kubectl 1.34.3.
  files:
    map.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data: {a: "don\'t \\'", b: 'x\', c: d:}
  steps:
  - run: kubectl create -f map.yaml --dry-run=client -o jsonpath='{.data.a}|{.data.b}|{.data.c}'
    out: '^don''t \\''\|x\\\|d:$'

- id: rejected-service-allocates-nothing
  source: kubernetes/kubernetes, beginCreate and beginUpdate in pkg/registry/core/service/storage/storage.go
  steps:
  - kubectl create service clusterip old --tcp=80
  - kubectl create quota none --hard=services=1,services.nodeports=0
  - {run: kubectl create service clusterip a --tcp=80 --clusterip=10.96.0.77, exit: 1, err: exceeded quota}
  - {run: kubectl create service nodeport b --tcp=80 --node-port=30077, exit: 1, err: exceeded quota}
  - run: >-
      kubectl patch service old -p '{"spec":{"type":"NodePort","ports":[{"port":80,"nodePort":30078}]}}'
    exit: 1
    err: exceeded quota
  - kubectl delete quota none
  - kubectl create service clusterip a --tcp=80 --clusterip=10.96.0.77
  - kubectl create service nodeport b --tcp=80 --node-port=30077
  - kubectl create service nodeport c --tcp=80 --node-port=30078

- id: secret-stays-immutable
  source: kubernetes/kubernetes, ValidateSecretUpdate in pkg/apis/core/validation
  steps:
  - kubectl create secret generic s --from-literal=a=b
  - kubectl patch secret s -p '{"immutable":true}'
  - run: kubectl patch secret s -p '{"immutable":false}'
    exit: 1
    err: 'immutable: Forbidden: field is immutable when `immutable` is set'
