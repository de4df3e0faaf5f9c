# kubectl describes the keys of a ConfigMap or Secret in a map's random order, so steps with several keys sort them.
config-map-sources:
  files:
    app.properties: |
      color=amber
      # a comment
      size=3
  steps: |
    kubectl create cm a --from-literal=k=v --from-file=app.properties --from-file=other=app.properties -o yaml
    kubectl create cm b --from-env-file=app.properties -o yaml
    kubectl describe cm a | sort
    kubectl create cm one --from-file=app.properties; kubectl describe cm one
    kubectl create cm c --from-file=absent
    kubectl create cm c --from-env-file=absent
    kubectl create cm c --from-literal=k
    kubectl create cm c --from-literal=k=1 --from-literal=k=2
    kubectl create cm c --from-literal=k=v --append-hash

config-map-update:
  steps: |
    kubectl create cm look --from-literal=color=amber
    kubectl create cm look --from-literal=color=teal --dry-run=client -o yaml | kubectl apply -f -
    kubectl create cm look --from-literal=color=red --dry-run=client -o yaml | kubectl replace -f -
    kubectl patch cm look -p '{"immutable":true}'
    kubectl patch cm look -p '{"data":{"color":"blue"}}'
    kubectl get cm look -o yaml

secrets:
  steps: |
    kubectl create secret generic login --from-literal=user=ann --from-literal='pass=a$b'
    kubectl get secret login -o jsonpath='{.data.pass}' | base64 -d
    kubectl describe secret login | sort
    kubectl create secret generic one --from-literal=user=ann; kubectl describe secret one
    kubectl patch secret login -p '{"stringData":{"user":"bob"}}'
    kubectl patch secret login -p '{"data":{"user":"not base64"}}'
    kubectl get secret login -o go-template='{{.data.user | base64decode}}'
    kubectl patch secret login -p '{"type":"kubernetes.io/basic-auth"}'
    kubectl create secret login

secret-types:
  steps: |
    kubectl create secret docker-registry hub --docker-username=ann --docker-password=pw --docker-server=hub.test -o yaml
    kubectl create secret docker-registry bad --docker-username=ann
    kubectl create secret generic bad --type=kubernetes.io/tls --from-literal=a=b
    kubectl create secret tls bad --cert=absent.crt --key=absent.key
    kubectl create secret tls bad --cert=cm.yaml --key=cm.yaml
    sed s/ConfigMap/Secret/ cm.yaml | kubectl apply -f -
    kubectl get secrets

volume-binding:
  steps: |
    kubectl apply -f pv.yaml -f pvc.yaml
    kubectl wait pvc/files --for=jsonpath={.status.phase}=Bound
    kubectl get pv,pvc
    kubectl describe pv disk
    kubectl describe pvc files
    kubectl patch pvc files -p '{"spec":{"resources":{"requests":{"storage":"2Gi"}}}}'
    kubectl delete pvc files
    kubectl get pv
    kubectl patch pv disk -p '{"spec":{"claimRef":null}}'
    kubectl get pv disk -o yaml

volume-mistakes:
  steps: |
    sed s/ReadWriteOnce/RWO/ pvc.yaml | kubectl apply -f -
    sed s/1Gi/1GB/ pvc.yaml | kubectl apply -f -
    grep -v resources pvc.yaml | kubectl apply -f -
    grep -v hostPath pv.yaml | kubectl apply -f -
    sed s/hostPath/local/ pv.yaml | kubectl apply -f -
    kubectl apply -f pv.yaml
    kubectl patch pv disk -p '{"spec":{"hostPath":{"path":"/other"}}}'
  known:
    patch pv disk: The message lacks the Go diff of the volume source.

storage-class:
  files:
    sc.yaml: |
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: local}
      provisioner: kubernetes.io/no-provisioner
      volumeBindingMode: WaitForFirstConsumer
  steps: |
    kubectl apply -f sc.yaml
    kubectl annotate sc local storageclass.kubernetes.io/is-default-class=true
    kubectl get sc
    kubectl describe sc local
    grep -v storageClassName pvc.yaml | kubectl apply -f -
    kubectl get pvc
    kubectl patch sc local -p '{"reclaimPolicy":"Retain"}'

edit:
  steps: |
    kubectl create -f cm.yaml
    KUBE_EDITOR='sed -i s/amber/teal/' kubectl edit cm look
    KUBE_EDITOR=true kubectl edit cm look
    kubectl get cm look -o jsonpath='{.data}'
    kubectl edit cm none
  known:
    KUBE_EDITOR: kubestep runs no program on the host without a terminal, and says so in a note.
    get cm look: The edit did not happen.

account-token-secret:
  files:
    s.yaml: |
      apiVersion: v1
      kind: Secret
      type: kubernetes.io/service-account-token
      metadata:
        name: robot
        annotations: {kubernetes.io/service-account.name: robot}
  steps: |
    kubectl create sa robot
    grep -v annotations s.yaml | kubectl apply -f -
    kubectl apply -f s.yaml
    kubectl get secret robot
    kubectl delete sa robot
    kubectl get secrets

secret-diff:
  steps: |
    kubectl create secret generic login --from-literal=user=ann --from-literal=role=dev --dry-run=client -o yaml > s.yaml
    kubectl apply -f s.yaml
    kubectl create secret generic login --from-literal=user=bob --from-literal=role=dev --dry-run=client -o yaml | kubectl diff -f -
    kubectl diff -f s.yaml
    kubectl get secret login -o custom-columns=USER:.data.user

claim-changes:
  steps: |
    kubectl apply -f pvc.yaml
    kubectl patch pvc files -p '{"spec":{"accessModes":["ReadWriteMany"]}}' 2>&1 | head -1
    kubectl create quota disks --hard=requests.storage=1500Mi,persistentvolumeclaims=5
    sed s/files/more/ pvc.yaml | kubectl apply -f -
    kubectl get quota
    kubectl get pvc -o wide
