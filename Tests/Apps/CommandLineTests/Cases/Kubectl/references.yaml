- id: autoscaler-target
  kubernetes: "1.32"
  world: single
  source: reconcileAutoscaler in pkg/controller/podautoscaler/horizontal.go; client-go restmapper/discovery.go
  steps:
    - kubectl create deployment web --image=nginx
    - |
      scaler() {
        printf 'apiVersion: autoscaling/v2\nkind: HorizontalPodAutoscaler\nmetadata: {name: web}\nspec: {minReplicas: 2, maxReplicas: 3, scaleTargetRef: {%s}}' "$1" | kubectl apply -f -
        sleep 1
        kubectl get hpa web -o jsonpath='{.status.conditions[0].status} {.status.conditions[0].reason} {.status.conditions[0].message}'
      }
    - {run: "scaler 'apiVersion: v1, kind: Deployment, name: web'", out: '^False FailedGetScale .*: no matches for kind "Deployment" in group ""$'}
    - {run: "scaler 'kind: Deployment, name: web'", out: 'in group ""$'}
    - {run: "scaler 'apiVersion: apps, kind: Deployment, name: web'", out: 'in group ""$'}
    - {run: "scaler 'apiVersion: extensions/v1beta1, kind: Deployment, name: web'", out: 'in group "extensions"$'}
    - {run: "scaler 'apiVersion: apps/v1/x, kind: Deployment, name: web'", out: 'unexpected GroupVersion string: apps/v1/x$'}
    - {run: "scaler 'apiVersion: apps/v1, kind: Deployments, name: web'", out: 'no matches for kind "Deployments" in group "apps"$'}
    - {run: "scaler 'apiVersion: apps/v1, kind: DaemonSet, name: web'", out: could not find the requested resource$}
    - {run: "scaler 'apiVersion: apps/v1, kind: Deployment, name: gone'", out: 'deployments.apps "gone" not found$'}
    - {run: kubectl get deployment web, out: 1/1}
    - {run: "scaler 'apiVersion: apps/v1beta2, kind: deployment, name: web'", out: ^True SucceededRescale}
    - {run: kubectl get deployment web, out: 2/2}

- id: gateway-groups-and-kinds
  world: single
  source: NGINX Gateway Fabric, internal/controller/state/graph (route_common.go, backend_refs.go, gateway_listener.go)
  steps:
    - kubectl create service clusterip web --tcp=80
    - kubectl apply -f https://github.com/kubernetes-sigs/gateway-api/releases/download/v1.2.1/standard-install.yaml
    - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/crds.yaml
    - kubectl apply -f https://raw.githubusercontent.com/nginx/nginx-gateway-fabric/v2.2.2/deploy/default/deploy.yaml
    - |
      kubectl apply -f - <<'END'
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: door}
      spec:
        gatewayClassName: nginx
        listeners:
          - {name: plain, protocol: HTTP, port: 80}
          - {name: kinds, protocol: HTTP, port: 81, allowedRoutes: {kinds: [{group: networking.k8s.io, kind: HTTPRoute}]}}
          - {name: secure, protocol: HTTPS, port: 443, tls: {certificateRefs: [{kind: ConfigMap, name: web}]}}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: parent}
      spec: {parentRefs: [{group: networking.k8s.io, name: door}], rules: [{backendRefs: [{name: web, port: 80}]}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: backend}
      spec: {parentRefs: [{name: door}], rules: [{backendRefs: [{group: v1, name: web, port: 80}]}]}
      ---
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: core}
      spec: {parentRefs: [{name: door}], rules: [{backendRefs: [{group: core, name: web, port: 80}]}]}
      END
    - sleep 20
    - {run: kubectl get httproute parent -o yaml, lacks: Accepted}
    - {run: kubectl get httproute backend -o yaml, out: [InvalidKind, 'backendRefs\[0\].group: Unsupported value']}
    - {run: kubectl get httproute core -o yaml, out: 'reason: ResolvedRefs', lacks: InvalidKind}
    - {run: kubectl get gateway door -o json, out: [InvalidRouteKinds, 'certificateRefs\[0\].kind: Unsupported value']}

- id: reserved-volume
  world: single
  source: FindMatchingVolume and IsVolumeBoundToClaim in component-helpers/storage/volume; syncUnboundClaim in pv_controller.go
  steps:
    - |
      claim() {
        printf 'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: %s}\nspec: {accessModes: [%s], resources: {requests: {storage: %s}}, %s}' "$@" | kubectl create -f -
        sleep 1
        kubectl get pvc "$1"
      }
    - |
      kubectl create -f - <<'END'
      apiVersion: v1
      kind: PersistentVolume
      metadata: {name: disk}
      spec: {capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], hostPath: {path: /mnt}, claimRef: {namespace: default, name: mine}}
      END
    - {run: "claim other ReadWriteOnce 1Gi 'volumeName: disk'", out: Pending}
    - {run: claim mine ReadWriteOnce 2Gi; kubectl delete pvc mine, out: Pending}
    - {run: claim mine ReadWriteMany 1Gi; kubectl delete pvc mine, out: Pending}
    - {run: "claim mine ReadWriteOnce 1Gi 'storageClassName: any'", out: Bound +disk}

- id: local-path-needs-a-node
  full: true
  world: kubeadm
  source: Provision in rancher/local-path-provisioner, provisioner.go
  steps:
    - |
      kubectl create -f - <<'END'
      apiVersion: storage.k8s.io/v1
      kind: StorageClass
      metadata: {name: early}
      provisioner: rancher.io/local-path
      ---
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: data}
      spec: {storageClassName: early, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      END
    - {run: kubectl describe pvc data, out: ['^Status: +Pending', no node was specified]}

- id: client-certificate-usages
  world: single
  source: validAPIServerClientUsages in pkg/controller/certificates/signer/signer.go
  steps:
    - openssl req -new -newkey rsa:2048 -nodes -keyout ann.key -out ann.csr -subj /CN=ann
    - |
      sign() {
        printf 'apiVersion: certificates.k8s.io/v1\nkind: CertificateSigningRequest\nmetadata: {name: %s}\nspec: {usages: [%s], request: %s, signerName: kubernetes.io/kube-apiserver-client}' "$@" "$(base64 -w0 ann.csr)" | kubectl create -f -
        kubectl certificate approve "$1"
        sleep 1
        kubectl get csr "$1" -o jsonpath='{.status}'
      }
    - {run: "sign a 'client auth, server auth'", out: 'invalid usage for client certificate: server auth', lacks: '"certificate"'}
    - {run: "sign b 'digital signature'", out: 'missing required usage for client certificate: client auth'}
    - {run: "sign c 'key encipherment, client auth'", out: '"certificate"', lacks: Failed}

- id: kubelet-files-name-their-kind
  full: true
  world: kubeadm
  source: apimachinery pkg/runtime/serializer/json/json.go; plugin/pkg/admission/serviceaccount/admission.go
  steps:
    - pod() { kubectl run "$@" --image=nginx --dry-run=client -o yaml; }
    - pod good | ssh node-1 tee /etc/kubernetes/manifests/good.yaml
    - pod grouped | sed 's,v1$,apps/v1,' | ssh node-1 tee /etc/kubernetes/manifests/grouped.yaml
    - pod bare | sed /apiVersion/d | ssh node-1 tee /etc/kubernetes/manifests/bare.yaml
    - pod account --overrides='{"spec":{"serviceAccountName":"default"}}' | ssh node-1 tee /etc/kubernetes/manifests/account.yaml
    - {run: kubectl get pods -o name, out: '\Apod/good-node-1\n\Z'}
    - {run: ssh node-1 journalctl -u kubelet, out: ['is registered for version .*apps/v1', "'apiVersion' is missing"]}
    - "echo 'maxPods: 40' | ssh node-2 tee /var/lib/kubelet/config.yaml"
    - ssh node-2 systemctl restart kubelet
    - {run: ssh node-2 journalctl -u kubelet, out: "Object 'Kind' is missing"}
    - {run: ssh node-2 systemctl is-active kubelet, exit: 3}
