- id: nodes-and-scale-down
  source: https://kubernetes.io/docs/concepts/workloads/controllers/replicaset/#scaling-a-replicaset
  steps:
  - kubectl label node node-2 tier=gold
  - >-
    kubectl run liked --image=nginx:1.27 --overrides='{"spec":{"affinity":{"nodeAffinity":{"preferredDuringSchedulingIgnoredDuringExecution":
    [{"weight":7,"preference":{"matchExpressions":[{"key":"tier","operator":"In","values":["gold"]}]}}]}}}}'
  - {run: rewind, out: ['Choice: kube-scheduler chose node-2 .*preferred nodeAffinity tier.*gold.*weight 7', 'Candidates: node-2 \(score'], lacks: 'Cause:'}
  - forward
  - kubectl run pinned --image=nginx:1.27 --overrides='{"spec":{"nodeSelector":{"tier":"gold"}}}'
  - {run: why pod/pinned, out: did not match the nodeSelector tier=gold}
  - kubectl label node node-2 tier-
  - {run: why pod/pinned, out: 'Note: Pod pinned stays on node-2 although'}
  - kubectl run free --image=nginx:1.27
  - {run: why pod/free, out: 'tie with node-[13].*random.*beat node-2 because it had more room'}
  - kubectl cordon node-3
  - kubectl create deployment api --image=nginx:1.27 --replicas=3
  - kubectl uncordon node-3
  - {run: why deployment/api, out: 'no pod on node-3.*never rebalances'}
  - kubectl scale deployment api --replicas=2
  - {run: why deployment/api, out: ['removed api-.*(tie|most crowded)', 'Terminating\n +ReplicaSet api-\w+ wants 2 pods and has 3']}
  - kubectl annotate $(kubectl get pods -l app=api -o name | tail -1) controller.kubernetes.io/pod-deletion-cost=-5
  - kubectl scale deployment api --replicas=1
  - {run: why deployment/api, out: 'pod-deletion-cost \(-5\) was lower'}
  - kubectl expose deployment api --port=80 --target-port=81
  - kubectl patch service api -p '{"spec":{"ports":[{"port":80,"targetPort":80}]}}'
  - {run: changes, out: 'changes the endpoint port of Service api: 81 -> 80', lacks: removes}
  - kubectl delete deployment api
  - {run: why deployment/api, out: '\$ kubectl delete deployment api'}

- id: victims-volumes-and-old-templates
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/
  world: single
  files:
    db.yaml: |
      ---
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: large},
       spec: {storageClassName: manual, capacity: {storage: 9Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/a}}}
      ---
      {apiVersion: v1, kind: PersistentVolume, metadata: {name: medium},
       spec: {storageClassName: manual, capacity: {storage: 4Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt/b}}}
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        replicas: 2
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec: {containers: [{name: main, image: 'nginx:1.27'}]}
        volumeClaimTemplates:
        - metadata: {name: data}
          spec: {storageClassName: manual, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
    plain.yaml: |
      apiVersion: v1
      kind: ReplicationController
      metadata: {name: plain}
      spec:
        template:
          metadata: {labels: {app: plain}}
          spec: {containers: [{name: main, image: 'nginx:0.0.404'}]}
  steps:
  - kubectl create priorityclass gold --value=70
  - kubectl run batch --image=nginx:1.27 --overrides='{"spec":{"containers":[{"name":"c","image":"nginx:1.27","resources":{"requests":{"cpu":"3"}}}]}}'
  - kubectl run vip --image=nginx:1.27 --overrides='{"spec":{"priorityClassName":"gold","containers":[{"name":"c","image":"nginx:1.27","resources":{"requests":{"cpu":"3"}}}]}}'
  - sleep 3
  - {run: why pod/batch, out: ['vip has a higher priority \(70 against 0\) and needed its cpu', '\$ kubectl run vip'], lacks: kubectl run batch}
  - {run: why pod/vip, out: [preempted batch, preemption had made room]}
  - kubectl apply -f db.yaml
  - sleep 5
  - {run: why pvc/data-db-0, out: 'chose medium .*smallest free volume.*at least 2Gi'}
  - kubectl scale statefulset db --replicas=1
  - {run: why pod/db-1, out: highest ordinal first}
  - {run: why statefulset/db, out: keeps the claim data-db-1}
  - {run: why pvc/data-db-1, out: outlives its pods}
  - kubectl apply -f plain.yaml
  - kubectl set env rc/plain MODE=quiet
  - {run: why rc/plain, out: '^Cause: .*0\.0\.404', lacks: 'Cause: .*does not replace'}
  - kubectl set image rc/plain main=nginx:1.27
  - {run: why rc/plain, out: '^Cause: .*does not replace existing pods'}
  - kubectl delete rc plain
  - kubectl create deployment site --image=nginx:0.0.404
  - kubectl patch deployment site -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","image":"nginx:1.27","envFrom":[{"secretRef":{"name":"keys"}}]}]}}}}'
  - kubectl get pods
  - {run: why, out: 'Cause: .*Secret keys', lacks: '(Cause|Also): .*0\.0\.404'}

- id: eviction-and-cleanup
  source: https://kubernetes.io/docs/concepts/scheduling-eviction/node-pressure-eviction/#pod-selection-for-kubelet-eviction
  steps:
  - kubectl run calm --image=nginx:1.27 --overrides='{"spec":{"nodeName":"node-1"}}'
  - {run: why, out: bypasses the scheduler}
  - kubectl run hog --image=polinux/stress --overrides='{"spec":{"nodeName":"node-1"}}' --command -- stress --vm 1 --vm-bytes 7750M --vm-hang 1
  - sleep 30
  - {run: why pod/hog, out: ['evicted hog from node-1 .*furthest above its request', 'calm \(used']}
  - kubectl delete pod hog
  - sleep 330
  - why
  - kubectl create cronjob tick --image=busybox:1.36 --schedule='* * * * *' -- true
  - sleep 270
  - {run: why, out: 'deletes Job tick-\d+\n +CronJob tick has successfulJobsHistoryLimit: 3'}
