# Valid objects that act on one another, in the order of their creation. The fuzzer finds their fields in the schemas,
# so a sample only needs what makes a struct valid or a feature active.
items:
- apiVersion: v1
  kind: LimitRange
  metadata: {name: range}
  spec:
    limits:
    - type: Container
      default: {cpu: 200m, memory: 128Mi}
      defaultRequest: {cpu: 50m, memory: 64Mi}
      maxLimitRequestRatio: {cpu: 8Ei, memory: 8Ei}
    - {type: Pod}
    - {type: PersistentVolumeClaim, min: {storage: "1"}}
- apiVersion: v1
  kind: ResourceQuota
  metadata: {name: quota}
  spec:
    hard: {requests.cpu: "1e200", limits.memory: "1e200", requests.storage: "1e200", services: "5"}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: usual}, value: 10, globalDefault: true}
- apiVersion: v1
  kind: Node
  metadata: {name: extra, labels: {kubernetes.io/hostname: extra}}
  status:
    capacity: &room {cpu: "4", memory: 8Gi, ephemeral-storage: 20Gi, pods: "2"}
    allocatable: *room
    conditions: [{type: Ready, status: "True"}]
    images: [{names: ["nginx:1.25"], sizeBytes: 1000}]
- apiVersion: coordination.k8s.io/v1
  kind: Lease
  metadata: {name: lock}
  spec: {holderIdentity: other, leaseDurationSeconds: 40}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: disk}
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}
- apiVersion: v1
  kind: PersistentVolumeClaim
  metadata: {name: data}
  spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
- apiVersion: v1
  kind: Pod
  metadata: {name: solo, labels: {app: solo}}
  spec:
    nodeName: node-1
    securityContext: {}
    tolerations: [{key: test, operator: Exists, effect: NoExecute, tolerationSeconds: 1}]
    initContainers:
    - name: sidecar
      image: redis
      restartPolicy: Always
      resources: &resources
        requests: {cpu: 100m, memory: 64Mi, ephemeral-storage: 1Mi}
        limits: {cpu: 200m, memory: 128Mi, ephemeral-storage: 1Gi}
    containers:
    - name: app
      image: nginx:1.25
      resources: *resources
      env:
      - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
      - {name: MEMORY, valueFrom: {resourceFieldRef: {resource: limits.memory}}}
      startupProbe: {tcpSocket: {port: 80}}
      livenessProbe: {httpGet: {port: 80}}
      readinessProbe: {exec: {command: ["true"]}}
      lifecycle: {preStop: {sleep: {seconds: 1}}}
      volumeMounts: [{name: cache, mountPath: /cache}, {name: token, mountPath: /token}]
    volumes:
    - {name: cache, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - {name: token, projected: {sources: [{serviceAccountToken: {path: token}}]}}
  status:
    initContainerStatuses: [{name: sidecar, restartCount: 1}]
    containerStatuses: [{name: app, restartCount: 1}]
- apiVersion: apps/v1
  kind: Deployment
  metadata: {name: web}
  spec:
    replicas: 2
    strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 1}}
    selector: &web {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}, annotations: {controller.kubernetes.io/pod-deletion-cost: "1"}}
      spec:
        containers: &containers [{name: app, image: "nginx:1.25", ports: [{containerPort: 80}], resources: *resources}]
        topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: *web}
        - {maxSkew: 2, topologyKey: kubernetes.io/os, whenUnsatisfiable: DoNotSchedule, labelSelector: *web}
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/hostname, labelSelector: *web}}
# The Deployment adopts it, and so has two ReplicaSets to scale.
- apiVersion: apps/v1
  kind: ReplicaSet
  metadata:
    name: old
    labels: {app: web}
    annotations:
      deployment.kubernetes.io/revision: "1"
      deployment.kubernetes.io/desired-replicas: "1"
      deployment.kubernetes.io/max-replicas: "2"
  spec:
    replicas: 1
    selector: {matchLabels: {app: old}}
    template: {metadata: {labels: {app: old}}, spec: {containers: *containers}}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: legacy}
  spec:
    replicas: 1
    template: {metadata: {labels: {app: legacy}}, spec: {containers: [{name: app, image: "nginx:1.25"}]}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: db}
  spec:
    replicas: 1
    serviceName: db
    ordinals: {start: 1}
    updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
    selector: {matchLabels: {app: db}}
    template: {metadata: {labels: {app: db}}, spec: {containers: *containers}}
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent}
  spec:
    updateStrategy: {rollingUpdate: {maxUnavailable: 1}}
    selector: {matchLabels: {app: agent}}
    template: {metadata: {labels: {app: agent}}, spec: {containers: *containers}}
- apiVersion: batch/v1
  kind: Job
  metadata: {name: shards}
  spec:
    completions: 2
    completionMode: Indexed
    template:
      spec:
        restartPolicy: Never
        containers: [{name: app, image: busybox, command: [sh, -c, exit $JOB_COMPLETION_INDEX], resources: *resources}]
- apiVersion: batch/v1
  kind: CronJob
  metadata: {name: tick}
  spec:
    schedule: "* * * * *"
    jobTemplate:
      spec:
        template: {spec: {restartPolicy: OnFailure, containers: [{name: app, image: busybox, command: [sleep, "5"]}]}}
- apiVersion: v1
  kind: Service
  metadata: {name: web}
  spec:
    type: NodePort
    selector: {app: web}
    ports: [{port: 80}]
    sessionAffinity: ClientIP
    sessionAffinityConfig: {clientIP: {timeoutSeconds: 60}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {selector: *web, minAvailable: 1}}
- apiVersion: policy/v1
  kind: PodDisruptionBudget
  metadata: {name: db}
  spec: {selector: {matchLabels: {app: db}}, maxUnavailable: 1}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: web}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
    maxReplicas: 4
    metrics:
    - {type: Resource, resource: {name: memory, target: {type: Utilization, averageUtilization: 50}}}
    - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 50Mi}}}
    - {type: ContainerResource, containerResource: {name: cpu, container: app, target: {type: Utilization, averageUtilization: 50}}}
    behavior:
      scaleUp: &pace
        stabilizationWindowSeconds: 0
        policies: [{type: Percent, value: 100, periodSeconds: 15}, {type: Pods, value: 1, periodSeconds: 15}]
      scaleDown: *pace
