- id: limit-to-request-ratio
  source: limitRequestRatioConstraint in plugin/pkg/admission/limitranger; ValidateLimitRange
  files:
    range.yaml: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: ratio}
      spec: {limits: [{type: Container, maxLimitRequestRatio: {memory: 2}}]}
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {generateName: web-}
      spec:
        containers: [{name: c, image: nginx, resources: {requests: {memory: LOW}, limits: {memory: HIGH}}}]
  steps:
  - kubectl apply -f range.yaml
  - sed 's/LOW/6Gi/; s/HIGH/10Gi/' pod.yaml | kubectl create -f -
  - sed 's/LOW/2Ei/; s/HIGH/4Ei/' pod.yaml | kubectl create -f -
  - {run: sed 's/LOW/6Gi/; s/HIGH/16Gi/' pod.yaml | kubectl create -f -, err: 'is 2, but provided ratio is 2\.666667$', exit: 1}
  - {run: sed 's/LOW/1Gi/; s/HIGH/2147483649/' pod.yaml | kubectl create -f -, err: 'ratio is 2\.000000$', exit: 1}
  - {run: sed 's/LOW/3m/; s/HIGH/10Gi/' pod.yaml | kubectl create -f -, err: 'ratio is 3579139413333\.333496$', exit: 1}
  - {run: sed 's/LOW/1m/; s/HIGH/1Ei/' pod.yaml | kubectl create -f -, err: 'ratio is 1152921504606846976\.000000$', exit: 1}
  - {run: sed s/2/0/ range.yaml | kubectl apply -f -, err: ratio 0 is less than 1, exit: 1}
  - run: "sed 's/Container,/Pod, min: {memory: 6Ti}, max: {memory: 10Ti},/' range.yaml | kubectl apply -f -"
    err: ratio 2 is greater than max/min = 1\.666667
    exit: 1
- id: tiny-zero-and-huge-resources
  source: SetDefaults_ResourceList; ExtractContainerResourceValue and MergeContainerResourceLimits
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {name: web}
      spec:
        containers:
        - name: c
          image: nginx
          resources: {requests: {cpu: 0, memory: 1n}, limits: {cpu: 0, memory: 7Ei}}
          env:
          - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
          - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory, divisor: 1Pi}}}
          volumeMounts: [{name: cache, mountPath: /cache}]
        volumes: [{name: cache, emptyDir: {medium: Memory, sizeLimit: 8Ei}}]
  steps:
  - kubectl apply -f pod.yaml
  - {run: "kubectl get pod web -o jsonpath='{.spec..requests.memory}'", out: ^1m$}
  - {run: kubectl exec web -- printenv CPU MEMORY, out: '^4\n7168$'}
  - {run: kubectl set env pod/web --list --resolve, out: ^MEMORY=7168$}
  - {run: kubectl exec web -- df -h /cache, out: 0% /cache}
- id: scheduling-beyond-a-pebibyte
  source: fitsRequest in pkg/scheduler/framework/plugins/noderesources
  files:
    pod.yaml: |
      apiVersion: v1
      kind: Pod
      metadata: {generateName: web-}
      spec:
        containers: [{name: c, image: nginx, resources: {limits: {example.com/bytes: 3Ei}}}]
  steps:
  - |-
    kubectl patch node node-1 --subresource=status -p '{"status":{"capacity":{"example.com/bytes":"7Ei"}}}'
  - sleep 20
  - for i in 1 2 3; do kubectl create -f pod.yaml; done
  - {run: kubectl get pods | grep -c Running, out: ^2$}
  - {run: kubectl get events, out: 3 Insufficient example.com/bytes}
- id: an-autoscaler-with-extreme-targets
  source: GetResourceUtilizationRatio in pkg/controller/podautoscaler/metrics
  world: minikube
  files:
    hpa.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: web}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
        maxReplicas: 3
        metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 10Pi}}}]
  steps:
  - minikube addons enable metrics-server
  - kubectl create deployment web --image=nginx
  - kubectl apply -f hpa.yaml
  - sleep 120
  - {run: kubectl get hpa web, out: '\d/10Pi +1 +3 +1 '}
  - {run: plot hpa/web, out: target 10737418240Mi}
  - sed s/10Pi/1n/ hpa.yaml | kubectl apply -f -
  - sleep 30
  - {run: kubectl get deployment web, out: 3/3}
- id: only-the-latest-missed-run-starts
  source: mostRecentScheduleTime in pkg/controller/cronjob
  steps:
  - kubectl create cronjob nightly --image=busybox --schedule='30 22 * * 1-5' -- true
  - |-
    kubectl patch cronjob nightly --subresource=status -p '{"status":{"lastScheduleTime":"1970-01-01T00:00:00Z"}}'
  - {run: "kubectl get cronjob nightly -o jsonpath='{.status.lastScheduleTime}'", out: '^2025-12-31T22:30:00Z$'}
  - {run: kubectl get jobs -o name | wc -l, out: ^1$}
- id: the-largest-ordinal
  source: The API reference of StatefulSetOrdinals
  files:
    set.yaml: |
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        serviceName: db
        ordinals: {start: 2147483647}
        selector: {matchLabels: {app: db}}
        template: {metadata: {labels: {app: db}}, spec: {containers: [{name: c, image: nginx}]}}
  steps:
  - kubectl apply -f set.yaml
  - {run: kubectl get pods, out: db-2147483647 +1/1}
- id: an-endless-grace-period
  source: The Pod Lifecycle page, on the termination of pods
  steps:
  - |-
    kubectl run idle --image=busybox --overrides='{"spec":{"terminationGracePeriodSeconds":9223372036854775807}}' -- sleep infinity
  - {run: kubectl delete pod idle, err: On a real machine it keeps waiting, exit: 130}
  - {run: kubectl get pods, out: Terminating}
  - kubectl delete pod idle --grace-period=0 --force
  - {run: kubectl get pods, err: No resources found}
- id: negative-and-huge-sizes-in-text-tools
  source: GNU coreutils 9.1 and bash's printf
  steps:
  - {run: "printf '%.*s|%.*f|%*s|' -1 abc -1 1.5 -3 a", out: '\Aabc\|1\.500000\|a  \|'}
  - {run: echo | nl -w -5, exit: 1, err: invalid line number field width}
  - {run: echo a | split -b 9007199254740992k, exit: 1, err: 'invalid number of bytes: .*Value too large'}
- id: scaling-a-swarm-service-past-the-limit
  source: https://docs.docker.com/reference/cli/docker/service/scale/
  world: docker
  steps:
  - docker swarm init
  - docker service create -q -d --name web nginx
  - {run: docker service scale web=1001, exit: 1, lacks: invalid syntax, notes: 'at most 1,000 replicas'}
  - {run: docker service scale web=many, exit: 1, err: invalid syntax}
