- id: delete-options-in-a-body
  source: k8s.io/apiserver, handlers/delete.go and rest/delete.go; kubernetes, pod/storage/eviction.go
  world: single
  steps:
  - kubectl create deployment web --image=nginx
  - kubectl proxy &
  - D=localhost:8001/apis/apps/v1/namespaces/default; P=localhost:8001/api/v1/namespaces/default/pods
  - 'send() { curl -s -H "Content-Type: application/json" -X "$1" "$2" -d "$3"; }'
  - {run: 'send DELETE $D/deployments/web ''{"dryRun":["All"]}''', out: '"status": "Success"'}
  - {run: 'send DELETE $D/deployments/web ''{"preconditions":{"uid":"x"}}''', out: 'on Deployment.apps .*the UID in'}
  - {run: 'send DELETE $D/deployments ''{"preconditions":{"resourceVersion":"1"}}''', out: the ResourceVersion in}
  - {run: 'send DELETE $D/deployments/web ''{"propagationPolicy":"orphan"}''', out: Unsupported value}
  - {run: 'send DELETE $D/deployments/web ''{"propagationPolicy":"Orphan","orphanDependents":true}''', out: cannot be both set}
  - {run: 'send DELETE $D/deployments/web ''{"gracePeriodSeconds":"1"}''', out: DeleteOptions.gracePeriodSeconds of type int64}
  - {run: 'curl -s -X DELETE $D/deployments/web -d ''{}''', out: '"code": 415'}
  - {run: 'send DELETE "$D/deployments/web?dryRun=All" ''{"propagationPolicy":"Orphan"}''', out: '"orphan"'}
  - {run: 'kubectl get deploy,rs -o name', out: ^replicaset, lacks: ^deployment}
  - 'send DELETE $D/replicasets ''{"orphanDependents":true}'''
  - {run: 'kubectl get rs,pods -o name', out: ^pod/web, lacks: ^replicaset}
  - 'kubectl run held --image=nginx --overrides ''{"metadata":{"finalizers":["example.com/hold"]}}'''
  - {run: 'send POST $P/held/eviction ''{"metadata":{"name":"other"}}''', out: does not match name}
  - {run: 'send POST $P/held/eviction ''{"metadata":{"name":"held"},"deleteOptions":{"dryRun":["All"]}}''', out: '"code": 201'}
  - {run: 'send POST $P/held/eviction ''{"metadata":{"name":"held"},"deleteOptions":{"preconditions":{"uid":"x"}}}''', out: '"code": 409'}
  - {run: kubectl get pod held -o yaml, lacks: [deletionTimestamp, DisruptionTarget]}
  - run: 'send POST $P/held/eviction ''{"metadata":{"name":"held"},"deleteOptions":{"gracePeriodSeconds":7}}''; curl -s $P/held'
    out: '"deletionGracePeriodSeconds": 7'
  - 'kubectl get pod held --watch-only --output-watch-events -o jsonpath=''{.type} {.object.metadata.finalizers}{"\n"}'' &'
  - {run: 'kubectl patch pod held -p ''{"metadata":{"finalizers":null}}''', out: ^DELETED .*example.com/hold, lacks: MODIFIED}
- id: a-forced-replacement-takes-a-grace-period
  source: Validate in kubectl's replace.go and delete.go. The message of sleep was run with BusyBox 1.35.
  steps:
  - kubectl run p --image=busybox:1.36 --dry-run=client -o yaml -- sleep 3600 > p.yaml; kubectl apply -f p.yaml; sleep 10
  - {run: kubectl exec p -- sleep soon, exit: 1, err: invalid number 'soon'}
  - {run: kubectl delete --force --grace-period=1 -f p.yaml, exit: 1, err: cannot be specified together}
  - {run: kubectl replace --force --grace-period=1 -f p.yaml, out: pod/p replaced}
