- id: origins
  source: https://kubernetes.io/docs/reference/access-authn-authz/admission-controllers/
  files:
    app/all.yaml: |
      apiVersion: v1
      kind: LimitRange
      metadata: {name: small}
      spec:
        limits:
        - type: Container
          default:
            memory: 96Mi
      ---
      apiVersion: apps/v1
      kind: StatefulSet
      metadata: {name: db}
      spec:
        selector: {matchLabels: {app: db}}
        template:
          metadata: {labels: {app: db}}
          spec:
            containers:
            - name: db
              image: nginx:1.27
              resources:
                limits: {cpu: 0.5}
  steps:
  - kubectl apply -f app
  - {run: 'why pod/db-0 .spec.containers[0].image', out: 'StatefulSet db, which gets it from line 20 of app/all.yaml'}
  - {run: why pod/db-0 limits.memory, out: '96Mi comes from LimitRange small .*line 8 of'}
  - {run: why pod/db-0 requests.cpu, out: '500m comes from limits.cpu, .*line 22 of'}
  - {run: why pod/db-0 .spec.dnsPolicy, out: a default of kube-apiserver}
  - {run: why pod/db-0 .spec.tolerations, out: DefaultTolerationSeconds}
  - kubectl set image sts/db db=nginx:1.26
  - {run: why sts/db image, out: 'comes from `kubectl set image'}
  - kubectl create secret generic key --from-literal=word=sesame
  - {run: why secret/key .data.word, out: '^Origin: data.word comes from `kubectl create secret generic key`'}

- id: changes-without-effect
  source: https://kubernetes.io/docs/tasks/manage-kubernetes-objects/declarative-config/
  files:
    a.yaml: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: a}
      data:
        mode: slow
        color: red
    kustomization.yaml: "resources: [a.yaml]\nnamePrefix: k-\npatches: [{path: patch.yaml}]\n"
    patch.yaml: "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a}\ndata: {mode: fixed}\n"
  steps:
  - kubectl create -f a.yaml
  - sed -i /color/d a.yaml
  - kubectl apply -f a.yaml
  - {run: why cm/a, out: 'keeps data.color: red'}
  - sed -i s/slow/fast/ a.yaml
  - {run: why cm/a, out: ['fast is set at line 5 of a.yaml, but the file has not been applied', 'apply -f a.yaml']}
  - kubectl apply -f a.yaml -n kube-public
  - {run: why cm/a, out: applied to namespace kube-public}
  - kubectl apply -f a.yaml
  - {run: why cm/a, out: Repaired}
  - |-
    kubectl patch cm a -p '{"data":{"mode":"idle"}}'
  - kubectl apply -f a.yaml
  - {run: why cm/a, out: 'idle from `kubectl patch.*line 5 of a.yaml then overwrote it'}
  - kubectl apply -k .
  - sed -i s/fast/quick/ a.yaml
  - {run: why cm/k-a, out: line 4 of patch.yaml overrides it}
  - "echo 'data: {size: big}' >> a.yaml; kubectl apply -f a.yaml"
  - {run: why cm/a, out: 'key data twice, at lines 4 and 6'}
  - |-
    kubectl patch cm a -p '{"date":{"mode":"idle"}}'
  - {run: why, out: 'dropped a field: ConfigMap has no field date'}
  - kubectl create cm copy --from-file=patch.yaml; echo more >> patch.yaml
  - {run: why cm/copy, out: holds the copy}
  - kubectl create role idle --verb=get --resource=pods -n kube-node-lease
  - kubectl get roles
  - {run: why, out: Role idle is in kube-node-lease}

- id: refusals
  source: https://kubernetes.io/docs/reference/using-api/api-concepts/
  files:
    a.yaml: |
      apiVersion: v1
      kind: Service
      metadata: {name: a, namespace: late}
      spec:
        type: NodePort
        ports:
        - port: 80
          nodePort: 30080
      ---
      apiVersion: v1
      kind: Namespace
      metadata: {name: late}
  steps:
  - {run: kubectl apply -f a.yaml, exit: 1}
  - {run: why, out: created Namespace late only after}
  - kubectl create service nodeport b --tcp=80 --node-port=30080
  - {run: kubectl apply -f a.yaml, exit: 1}
  - {run: why, out: [already allocated to Service b, line 8 of a.yaml], lacks: does not exist}
  - kubectl get service b -o yaml > b.yaml; kubectl label service b x=y
  - {run: kubectl replace -f b.yaml, exit: 1}
  - {run: why, out: resourceVersion of an earlier version}
  - run: >-
      kubectl patch service b --type=json -p '[{"op":"add","path":"/spec/externalIPs/-","value":"10.1.1.1"}]'
    exit: 1
  - {run: why, out: 'has no /spec/externalIPs\.'}
  - {run: kubectl get servces, exit: 1}
  - {run: why, out: Write services}
  - {run: kubectl get service c 2>/dev/null; ls absent, exit: 2}
  - {run: why, lacks: Service c}
  - sed /^---/d a.yaml > joined.yaml
  - {run: kubectl apply -f joined.yaml, exit: 1}
  - {run: why, out: '^Cause: joined.yaml has the key kind twice'}
