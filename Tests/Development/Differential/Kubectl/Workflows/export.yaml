pod-replace-force:
  steps: |
    kubectl run web --image=nginx:1.26
    kubectl get pod web -o yaml | sed s/1.26/1.27/ > p.yaml
    kubectl replace --force -f p.yaml
    kubectl get pod web -o yaml

pod-delete-create:
  steps: |
    kubectl apply -f pod.yaml
    kubectl get pod cart -o yaml > p.yaml
    kubectl create -f p.yaml
    kubectl delete pod cart
    kubectl create -f p.yaml
    kubectl get pods

# The patch names creationTimestamp only if the two pods were created in different seconds.
pod-delete-apply:
  steps: |
    kubectl run web --image=nginx
    kubectl get pod web -o yaml > p.yaml
    sleep 2
    kubectl delete -f p.yaml
    kubectl apply -f p.yaml
    kubectl apply -f p.yaml
    kubectl get pods

pod-immutable-field:
  steps: |
    kubectl apply -f pod.yaml
    kubectl get pod cart -o yaml | sed 's/containerPort: 80$/containerPort: 81/' > p.yaml
    kubectl replace -f p.yaml
    kubectl apply --force -f p.yaml
    kubectl get pod cart -o jsonpath='{.spec.containers[0].ports}'
  known:
    replace -f: The Go diff lists the fields of an unchanged projected volume in another order.

deployment-copy:
  steps: |
    kubectl create deploy web --image=nginx --replicas=2
    kubectl get deploy web -o yaml | sed 's/web/canary/' | kubectl apply -f -
    kubectl get deploy
    kubectl get deploy canary -o jsonpath='{.metadata.generation} {.metadata.annotations.deployment\.kubernetes\.io/revision}'

deployment-other-namespace:
  steps: |
    kubectl create ns stage
    kubectl apply -f deploy.yaml
    kubectl get deploy shop -o yaml > d.yaml
    kubectl apply -n stage -f d.yaml
    sed 's/namespace: default/namespace: stage/' d.yaml | kubectl create -f -
    kubectl get deploy -A

stale-export:
  steps: |
    kubectl create -f cm.yaml
    kubectl get cm look -o yaml > old.yaml
    kubectl label cm look seen=yes
    kubectl replace -f old.yaml
    kubectl apply -f old.yaml
    grep -v resourceVersion old.yaml | kubectl replace -f -
    kubectl get cm look --show-labels

export-of-earlier-object:
  steps: |
    kubectl create -f cm.yaml
    kubectl get cm look -o yaml > old.yaml
    kubectl delete cm look
    kubectl replace -f old.yaml
    kubectl create -f cm.yaml
    grep -v resourceVersion old.yaml | kubectl replace -f -
    grep -v resourceVersion old.yaml | kubectl apply -f -
    kubectl replace --force -f old.yaml

service-copy:
  steps: |
    kubectl create service nodeport web --tcp=80:80 --node-port=30080 --clusterip=10.96.0.50
    kubectl apply -f svc.yaml
    kubectl get svc shop -o yaml | sed 's/name: shop/name: second/' | kubectl create -f -
    kubectl get svc shop -o yaml | kubectl replace --force -f -
    kubectl get svc

service-replace:
  steps: |
    kubectl create -f svc.yaml
    sed 's/8080/9090/' svc.yaml | kubectl replace -f -
    kubectl get svc shop -o yaml
    kubectl get svc shop -o json | kubectl replace -f -

secret-other-namespace:
  steps: |
    kubectl create secret generic login --from-literal=user=ann
    kubectl create ns stage
    kubectl get secret login -o yaml | sed 's/namespace: .*/namespace: stage/' | kubectl apply -f -
    kubectl -n stage get secret login -o yaml

job-rerun:
  steps: |
    kubectl create job once --image=busybox -- true
    kubectl get job once -o yaml > j.yaml
    kubectl replace --force -f j.yaml
    kubectl get jobs

list-backup-restore:
  steps: |
    kubectl apply -f deploy.yaml -f cm.yaml
    kubectl get deploy/shop cm/look -o yaml > all.yaml
    kubectl delete -f all.yaml
    kubectl apply -f all.yaml
    kubectl get deploy/shop cm/look

claim-recreate:
  steps: |
    kubectl apply -f pvc.yaml
    kubectl get pvc files -o yaml | sed s/1Gi/2Gi/ > c.yaml
    kubectl replace --force -f c.yaml
    kubectl get pvc files -o jsonpath='{.spec.resources}{.status}'

ingress-recreate:
  steps: |
    kubectl create ingress shop --rule='shop.test/=shop:80'
    kubectl get ingress shop -o yaml | sed 's/number: 80$/number: 81/' > i.yaml
    kubectl delete ingress shop
    kubectl create -f i.yaml --dry-run=server
    kubectl create -f i.yaml -o yaml

namespace-copy:
  steps: |
    kubectl create ns one
    kubectl get ns one -o yaml | sed 's/ name: one/ name: two/' | kubectl create -f -
    kubectl get ns two -o yaml

cluster-role-copy:
  steps: |
    kubectl create clusterrole reader --verb=get --resource=pods
    kubectl get clusterrole reader -o json | sed s/reader/viewer/ | kubectl create -f -
    kubectl describe clusterrole viewer

server-side-export:
  steps: |
    kubectl create -f cm.yaml
    kubectl get cm look -o yaml > c.yaml
    kubectl get cm look -o yaml --show-managed-fields > m.yaml
    kubectl apply --server-side -f m.yaml
    kubectl delete cm look
    kubectl apply --server-side -f c.yaml
    kubectl create -f m.yaml

replace-variants:
  steps: |
    kubectl replace -f pod.yaml
    kubectl replace --force -f pod.yaml
    kubectl replace -f pod.yaml --grace-period=0
    kubectl replace --force -f pod.yaml --dry-run=client
    kubectl replace --force --grace-period=0 -f pod.yaml -o name
    kubectl replace

statefulset-orphan:
  steps: |
    kubectl apply -f sts.yaml
    kubectl get sts db -o yaml | sed s/1Gi/2Gi/ > s.yaml
    kubectl replace -f s.yaml
    kubectl delete sts db --cascade=orphan
    kubectl get pods
    kubectl create -f s.yaml
    kubectl get sts,pods

diff-export:
  steps: |
    kubectl create -f cm.yaml
    kubectl get cm look -o yaml | sed s/amber/teal/ > c.yaml
    kubectl diff -f c.yaml
    kubectl delete cm look
    kubectl diff -f c.yaml

volume-recreate:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl get pv disk -o yaml > v.yaml; kubectl get pvc files -o yaml > c.yaml
    kubectl delete pvc files; kubectl delete pv disk
    kubectl create -f v.yaml
    kubectl get pv

owned-pod-copy:
  steps: |
    kubectl create deploy web --image=nginx
    kubectl get pods -o yaml | sed 's/^    name: web-.*-.*/    name: copy/' | kubectl create -f - --dry-run=server -o name
    kubectl get rs -o yaml | kubectl replace -f - -o name | cut -c1-19

account-and-binding:
  steps: |
    kubectl create sa robot; kubectl create rolebinding robot --clusterrole=view --serviceaccount=default:robot
    kubectl get sa/robot rolebinding/robot -o json | kubectl replace --force -f -
    kubectl get rolebinding robot -o yaml | sed 's/name: view/name: edit/' > b.yaml
    kubectl replace -f b.yaml
    kubectl replace --force -f b.yaml
    kubectl get rolebinding -o wide

cron-job-and-quota:
  steps: |
    kubectl create cj yearly --image=busybox --schedule='0 3 29 2 *'; kubectl create quota small --hard=pods=3
    kubectl get cj/yearly quota/small -o yaml > all.yaml
    kubectl delete -f all.yaml
    kubectl create -f all.yaml
    kubectl get quota small -o jsonpath='{.status}'

definition-recreate:
  steps: |
    kubectl create -f crd.yaml
    kubectl get crd backups.shop.example -o yaml > c.yaml
    kubectl delete -f c.yaml
    kubectl create -f c.yaml
    kubectl create -f backup.yaml
    kubectl get crd backups.shop.example -o jsonpath='{.spec.conversion}{.spec.names}{.status.storedVersions}'
