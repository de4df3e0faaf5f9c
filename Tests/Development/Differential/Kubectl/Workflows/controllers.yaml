# What controllers do when a user edits or deletes the objects that they maintain. The real volume controller finds some
# changes only in its resync, every 15 seconds.
volume-deleted-before-its-claim:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl delete -f pv.yaml -f pvc.yaml --timeout=40s
    kubectl get pv,pvc

volume-created-again:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl delete pv disk --wait=false
    kubectl patch pv disk --type=merge -p 'metadata: {finalizers: null}'
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Lost
    kubectl get pvc
    kubectl apply -f pv.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl get pv,pvc

claim-reference-edited:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl patch pv disk -p 'spec: {claimRef: null}'
    kubectl wait pv/disk --for=jsonpath={.spec.claimRef.name}=files
    kubectl get pv,pvc
    kubectl patch pv disk -p 'spec: {claimRef: {name: other, uid: null}}'
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Lost
    kubectl get pv,pvc
    kubectl get events --field-selector reason=ClaimMisbound -o jsonpath={.items[0].message}

volume-reserved-for-a-bound-claim:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl get pv disk -o yaml | sed 's/^  name: disk/  name: copy/' | kubectl create -f -
    kubectl wait pv/copy --for=jsonpath={.status.phase}=Available
    kubectl get pv

protection-is-restored:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl patch -f pv.yaml -f pvc.yaml --type=merge -p 'metadata: {finalizers: null}'
    kubectl get pv,pvc -o jsonpath={.items[*].metadata.finalizers}

endpoints-edited:
  files: &bound
    bound.yaml: |
      apiVersion: v1
      kind: Node
      metadata: {name: far}
      ---
      apiVersion: v1
      kind: Pod
      metadata: {name: web, labels: {app: web}}
      spec: {nodeName: far, containers: [{name: web, image: nginx}]}
  steps: |
    kubectl create -f bound.yaml
    kubectl create service clusterip web --tcp=80
    kubectl patch pod web --subresource=status --type=merge -p 'status: {podIP: 10.244.0.9, podIPs: [{ip: 10.244.0.9}]}'
    sleep 2
    kubectl get endpointslice -l kubernetes.io/service-name=web -o name | xargs kubectl patch -p 'endpoints: []' >/dev/null
    sleep 2; kubectl get endpointslice -l kubernetes.io/service-name=web -o jsonpath={.items[*].endpoints[*].addresses}
    kubectl patch endpoints web -p 'subsets: []'
    sleep 2; kubectl get endpoints web -o jsonpath='<{.subsets}>'

zone-changed:
  files: *bound
  steps: |
    kubectl create -f bound.yaml
    kubectl create service clusterip web --tcp=80
    kubectl patch pod web --subresource=status --type=merge -p 'status: {podIP: 10.244.0.9, podIPs: [{ip: 10.244.0.9}]}'
    sleep 2; kubectl label node far topology.kubernetes.io/zone=east
    sleep 2; kubectl get endpointslice -l kubernetes.io/service-name=web -o jsonpath='<{.items[*].endpoints[*].zone}>'
    kubectl annotate service web changed=yes
    sleep 2; kubectl get endpointslice -l kubernetes.io/service-name=web -o jsonpath='<{.items[*].endpoints[*].zone}>'

mirrored-slice-edited:
  files:
    manual.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: manual}
      spec: {ports: [{port: 80}]}
      ---
      apiVersion: v1
      kind: Endpoints
      metadata: {name: manual}
      subsets: [{addresses: [{ip: 192.0.2.7}], ports: [{port: 80}]}]
  steps: |
    kubectl apply -f manual.yaml
    kubectl get endpointslice -l kubernetes.io/service-name=manual -o name | xargs kubectl patch -p 'endpoints: []' >/dev/null
    sleep 2; kubectl get endpointslice -l kubernetes.io/service-name=manual -o jsonpath={.items[*].endpoints[*].addresses}

replica-set-edited:
  steps: |
    kubectl create deployment web --image=nginx
    kubectl set image rs --all nginx=httpd -o name | wc -l
    kubectl get deployment web -o jsonpath={.status.collisionCount}
    kubectl get rs -o jsonpath='{range .items[*]}{.spec.template.spec.containers[0].image}{"\n"}{end}' | sort
    kubectl label rs --all app=other --overwrite | wc -l
    kubectl get rs -l app=other -o jsonpath='<{.items[*].metadata.ownerReferences}>'
    kubectl get rs -l app=web -o name | wc -l

daemon-pods-change-their-owner:
  steps: |
    kubectl apply -f ds.yaml
    kubectl delete ds agent --cascade=orphan
    kubectl apply -f ds.yaml
    kubectl get pods -o jsonpath={.items[*].metadata.ownerReferences[*].kind}
    kubectl label pods --all app=other --overwrite | wc -l
    kubectl get pods -l app=other -o jsonpath='<{.items[*].metadata.ownerReferences}>'
    kubectl get pods -l app=agent -o name | wc -l

stateful-pod-is-released:
  steps: |
    kubectl apply -f sts.yaml
    kubectl label pods --all app=other --overwrite
    kubectl get pods -o jsonpath='<{.items[*].metadata.ownerReferences}>'
    kubectl delete pods --all
    sleep 10; kubectl get pods -o jsonpath={.items[*].metadata.ownerReferences[*].kind}

foreground-deletion-is-unblocked:
  steps: |
    kubectl create deployment web --image=nginx --replicas=0
    kubectl get rs -o name | xargs kubectl patch --type=merge -p 'metadata: {finalizers: [example.com/hold]}' >/dev/null
    kubectl delete deployment web --cascade=foreground --wait=false
    kubectl get deployment -o name
    kubectl get rs -o name | xargs kubectl patch --type=json -p '[{op: add, path: /metadata/ownerReferences/0/blockOwnerDeletion, value: false}]' >/dev/null
    sleep 2; kubectl get deployment -o name

token-secret-edited:
  files:
    token.yaml: |
      apiVersion: v1
      kind: Secret
      metadata: {name: token, annotations: {kubernetes.io/service-account.name: default}}
      type: kubernetes.io/service-account-token
  steps: |
    kubectl apply -f token.yaml
    kubectl patch secret token -p 'data: {ca.crt: null, namespace: null}'
    kubectl get secret token
