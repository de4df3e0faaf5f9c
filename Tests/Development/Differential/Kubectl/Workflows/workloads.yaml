deployment-generators:
  steps: |
    kubectl create deploy web --image=nginx --replicas=3 --port=80 --dry-run=client -o yaml
    kubectl create deploy two --image=nginx --image=redis:7 --dry-run=client -o json
    kubectl create deploy box --image=busybox --dry-run=client -o yaml -- sleep 60
    kubectl create deploy web
    kubectl create deploy --image=nginx

deployment-describe:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl describe deploy shop
    kubectl get deploy,rs,pods -o wide
    kubectl get all
    kubectl describe rs

rollout-undo:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl rollout undo deploy/shop
    kubectl set image deploy/shop main=nginx:1.27
    kubectl annotate deploy shop kubernetes.io/change-cause=newer
    kubectl rollout history deploy/shop
    kubectl rollout history deploy/shop --revision=1
    kubectl rollout undo deploy/shop --to-revision=7
    kubectl rollout undo deploy/shop
    kubectl rollout history deploy shop

rollout-pause:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl rollout pause deploy shop
    kubectl rollout pause deploy shop
    kubectl rollout restart deploy shop
    kubectl rollout undo deploy shop
    kubectl rollout resume deploy shop
    kubectl rollout resume deploy shop
    kubectl rollout restart deploy
    kubectl rollout status deploy shop --timeout=1s
    kubectl rollout status deploy shop --watch=false

record:
  steps: |
    kubectl create deploy web --image=nginx
    kubectl set image deploy web nginx=nginx:1.27 --record
    kubectl rollout history deploy web
    kubectl set image deploy web main=nginx:1.28
    kubectl set image deploy web nginx:1.28
    kubectl set image deploy web '*=nginx:1.27'

scale:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl scale deploy shop --replicas=4 --current-replicas=3
    kubectl scale -f deploy.yaml --replicas=1
    kubectl scale deploy shop
    kubectl scale deploy shop --replicas=-1
    kubectl get deploy shop --subresource=scale
    kubectl patch deploy shop --subresource=scale --type=merge -p '{"spec":{"replicas":0}}'
    kubectl scale deploy --all --replicas=0
    kubectl get deploy

set-env:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl set env deploy/shop A=b --list
    kubectl set env deploy/shop --list
    kubectl set env deploy/shop A=b MODE-
    kubectl set env deploy/shop A=c --overwrite=false
    kubectl set env deploy/shop A=b
    kubectl set env deploy --all --list
    kubectl set env deploy/shop -c none X=1
    echo B=2 | kubectl set env deploy/shop -e -
    kubectl set env deploy/shop B- --list

# kubectl takes a ConfigMap's keys in a map's random order, so the steps after that sort them.
set-env-from:
  steps: |
    kubectl apply -f deploy.yaml -f cm.yaml
    kubectl create secret generic login --from-literal=db-user=ann
    kubectl set env deploy/shop --from=secret/login --keys=db-user
    kubectl set env deploy/shop --from=cm/look --keys=size
    kubectl set env deploy/shop --list
    kubectl set env deploy/shop --list --resolve
    kubectl set env deploy/shop --from=cm/look --prefix=UI_ 2>&1 | sort
    kubectl set env deploy/shop --list --resolve | sort
    kubectl set env deploy/shop --from=cm/none
    kubectl set env deploy/shop --list -o yaml

set-others:
  steps: |
    kubectl apply -f deploy.yaml -f svc.yaml
    kubectl set sa deploy shop robot
    kubectl get deploy shop -o jsonpath='{..serviceAccount} {..serviceAccountName}'
    kubectl set selector svc shop app=store
    kubectl set image -f deploy.yaml main=httpd --local -o yaml
    kubectl set image svc/shop a=b

autoscale:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl autoscale deploy shop --min=2 --max=5 --cpu-percent=60 --dry-run=client -o yaml
    kubectl autoscale deploy shop --min=6 --max=5
    kubectl autoscale deploy shop
    kubectl autoscale deploy shop --max=5
    kubectl get hpa shop -o jsonpath='{.apiVersion} {.spec}'
    kubectl autoscale deploy shop --max=5

replica-set-adoption:
  steps: |
    kubectl apply -f pod.yaml
    sed 's/Deployment/ReplicaSet/; s/shop/cart/' deploy.yaml | kubectl apply -f -
    kubectl get pods
    kubectl get pod cart -o jsonpath='{.metadata.ownerReferences}'
    kubectl label pod cart app-
    kubectl get rs
    kubectl delete rs cart
    kubectl get pods

replication-controller:
  steps: |
    sed 's#apps/v1#v1#; s/Deployment/ReplicationController/' deploy.yaml > rc.yaml
    kubectl create -f rc.yaml
    sed 9,11d rc.yaml | kubectl create -f -
    kubectl get rc -o wide
    kubectl scale rc shop --replicas=1
    kubectl rollout status rc shop
    kubectl expose rc shop --dry-run=client -o yaml

stateful-set:
  steps: |
    kubectl apply -f sts.yaml
    kubectl get sts,pods,pvc
    kubectl get sts db -o jsonpath='{.spec}'
    kubectl describe sts db
    kubectl patch sts db -p '{"spec":{"serviceName":"x"}}'
    kubectl rollout history sts db
    kubectl rollout pause sts db
    kubectl delete sts db
    kubectl get pvc -o name

daemon-set:
  steps: |
    kubectl apply -f ds.yaml
    kubectl get ds
    kubectl get ds agent -o jsonpath='{.spec}'
    kubectl scale ds agent --replicas=1
    kubectl set image ds/agent main=busybox:1.37
    kubectl rollout history ds agent
    kubectl rollout undo ds agent
    sed 's/^spec:/&\n  replicas: 1/' ds.yaml | kubectl create -f -

deployment-to-daemon-set:
  steps: |
    kubectl create deploy agent --image=busybox --dry-run=client -o yaml | sed s/Deployment/DaemonSet/ > d.yaml
    kubectl create -f d.yaml
    grep -vE 'replicas|strategy' d.yaml | kubectl create -f -
    kubectl create daemonset agent --image=busybox

job:
  steps: |
    kubectl create job once --image=busybox --dry-run=client -o yaml -- echo hi
    kubectl create job once --image=busybox -- echo hi
    kubectl get job once -o yaml
    kubectl describe job once
    kubectl patch job once -p '{"spec":{"completions":3}}'
    kubectl patch job once -p '{"spec":{"suspend":true}}'
    kubectl scale job once --replicas=2
    kubectl delete job once

job-mistakes:
  steps: |
    kubectl create job once --image=busybox --dry-run=client -o yaml > j.yaml
    grep -v restartPolicy j.yaml | kubectl apply -f -
    sed s/Never/Always/ j.yaml | kubectl apply -f -
    sed 's/^spec:/&\n  completionMode: Indexed\n  parallelism: 2/' j.yaml | kubectl apply -f -
    sed 's/^      restartPolicy.*/&\n      backoffLimit: 2/' j.yaml | kubectl apply -f -
    kubectl create job once

cron-job:
  steps: |
    kubectl create cronjob yearly --image=busybox --schedule='0 3 29 2 *' -o yaml -- date
    kubectl create job now --from=cronjob/yearly --dry-run=client -o yaml
    kubectl patch cj yearly -p '{"spec":{"suspend":true,"timeZone":"Asia/Shanghai"}}'
    kubectl get cj
    kubectl describe cj yearly
    kubectl create cj bad --image=busybox --schedule='* * * *'
    kubectl create cj bad --image=busybox --schedule='61 * * * *'
    kubectl patch cj yearly -p '{"spec":{"timeZone":"Beijing"}}'

disruption-budget:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl create pdb shop --selector=app=shop --min-available=50%
    kubectl get pdb
    kubectl get pdb shop -o jsonpath='{.spec}'
    kubectl create pdb both --selector=app=shop --min-available=1 --max-unavailable=1
    kubectl create pdb none --min-available=1

rolling-update-settings:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl patch deploy shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":0}}}}'
    kubectl patch deploy shop -p '{"spec":{"strategy":{"rollingUpdate":{"maxSurge":"1"}}}}'
    kubectl patch deploy shop -p '{"spec":{"minReadySeconds":700}}'
    kubectl patch deploy shop -p '{"spec":{"replicas":"3"}}'
    kubectl patch deploy shop -p '{"spec":{"replicas":2}}'
    kubectl patch deploy shop -p 'spec: {revisionHistoryLimit: 2}'

custom-resources:
  steps: |
    kubectl apply -f backup.yaml
    kubectl apply -f crd.yaml
    kubectl apply -f backup.yaml
    kubectl get bk
    kubectl get backup nightly -o yaml
    kubectl describe backup nightly
    kubectl patch bk nightly -p '{"spec":{"keep":5}}'
    kubectl patch bk nightly --subresource=status --type=merge -p '{"status":{"phase":"Done"}}'
    kubectl get bk nightly -o yaml | kubectl replace --force -f -
    kubectl get bk nightly -o jsonpath='{.status}'

custom-resource-validation:
  steps: |
    sed 's/name: backups.shop/name: backup.shop/' crd.yaml | kubectl apply -f -
    kubectl apply -f crd.yaml
    sed s/full/half/ backup.yaml | kubectl apply -f -
    sed s/source/origin/ backup.yaml | kubectl apply -f -
    sed 's/source: db/keep: 0/' backup.yaml | kubectl apply -f -
    kubectl create -f backup.yaml
    kubectl replace -f backup.yaml
    kubectl api-resources --api-group=shop.example

autoscaler-manifest:
  files:
    hpa.yaml: |
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata: {name: shop}
      spec:
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: shop}
        maxReplicas: 4
        metrics:
        - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
        behavior: {scaleDown: {stabilizationWindowSeconds: 30}}
  steps: |
    sed 's#/v2#/v2beta2#' hpa.yaml | kubectl apply -f -
    sed 's#/v2#/v1#' hpa.yaml | kubectl apply -f -
    sed 's/, averageUtilization: 50//' hpa.yaml | kubectl create -f -
    kubectl create -f hpa.yaml -o jsonpath='{.spec}'
    kubectl get hpa.v1.autoscaling shop -o jsonpath='{.spec}'
    kubectl get hpa

template-defaults:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl set resources deploy shop --limits=cpu=200m
    kubectl get deploy shop -o jsonpath='{..resources}'
    kubectl get pods -o jsonpath='{..qosClass}' | tr ' ' '\n' | sort -u
    kubectl describe deploy shop | grep -A3 Limits
    kubectl explain deploy.spec.nothing

watch-and-wait:
  steps: |
    kubectl apply -f deploy.yaml
    kubectl wait deploy/shop --for=condition=Progressing
    kubectl wait deploy/shop --for=condition=Available=false
    kubectl wait deploy/shop --for=jsonpath='{.status.replicas}'=2
    kubectl logs deploy/shop 2>&1 | cut -c1-20
    kubectl delete deploy shop --cascade=foreground
    kubectl get all

role-and-label-lists:
  steps: |
    kubectl create deploy a --image=nginx; kubectl create deploy b --image=nginx
    kubectl label deploy a b tier=web
    kubectl get deploy a b c
    kubectl get deploy,svc a
    kubectl annotate deploy -l tier=web note=x
    kubectl annotate deploy a --list | sort
    kubectl get deployments.apps,deploy.v1.apps -o name
    kubectl get deploy -o name | xargs kubectl delete
