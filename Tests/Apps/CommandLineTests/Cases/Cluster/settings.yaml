- id: ordinary-objects-get-no-note
  full: true
  source: docs/reference/simulation.md
  world: kubeadm
  steps:
    - kubectl create deployment web --image=nginx
    - kubectl expose deployment web --port=80 --type=LoadBalancer
    - kubectl autoscale deployment web --max=3 --cpu-percent=50
    - kubectl create cronjob tick --image=busybox --schedule='0 1 * * *' -- date
    - kubectl create ingress web --rule='a.test/*=web:80'
    - {run: kubectl apply -f https://k8s.io/examples/application/web/web.yaml, notes: stand-in}
    - {run: kubectl label node node-1 tier=a, exit: 0}

- id: field-without-effect
  source: Kubernetes API reference, PodSpec and VolumeMount
  files:
    app.yaml: |
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: app}
      spec:
        selector: {matchLabels: {app: app}}
        template:
          metadata: {labels: {app: app}}
          spec:
            hostUsers: true
            volumes: [{name: data, emptyDir: {}}]
            containers:
              - name: main
                image: nginx
                volumeMounts: [{name: data, mountPath: /data, mountPropagation: HostToContainer}]
  steps:
    - {run: kubectl apply -f app.yaml --dry-run=server, exit: 0}
    - {run: kubectl apply -f app.yaml 2>&1 | wc -l, out: '^1$', notes: VolumeMount.mountPropagation}
    - kubectl scale deployment app --replicas=2
    - run: kubectl patch deployment app -p '{"spec":{"template":{"spec":{"hostUsers":false}}}}'
      notes: PodSpec.hostUsers.*feature gate
    - {run: 'kubectl patch deployment app -p ''{"spec":{"hostUser":false}}''', err: unknown field}

- id: webhook-and-cel
  source: Kubernetes documentation, Dynamic Admission Control; Validation rules
  files:
    hook.yaml: |
      apiVersion: admissionregistration.k8s.io/v1
      kind: MutatingWebhookConfiguration
      metadata: {name: inject}
      webhooks:
        - name: inject.example.com
          admissionReviewVersions: [v1]
          sideEffects: None
          clientConfig: {service: {name: inject, namespace: default}}
    crd.yaml: |
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: kites.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {plural: kites, kind: Kite}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  tails:
                    type: array
                    items: {type: integer, format: int32, x-kubernetes-validations: [{rule: self > 0}]}
  steps:
    - {run: kubectl apply -f hook.yaml, exit: 0, notes: MutatingWebhookConfiguration.*webhook}
    - {run: kubectl apply -f crd.yaml, exit: 0, notes: x-kubernetes-validations.*CEL}

- id: provider-annotation
  source: Kubernetes documentation, Service, Internal load balancer
  steps:
    - kubectl create service clusterip web --tcp=80
    - kubectl annotate service web example.com/owner=me prometheus.io/scrape=true
    - run: kubectl annotate service web service.beta.kubernetes.io/aws-load-balancer-type=nlb
      notes: aws-load-balancer-type

- id: control-plane-flags
  full: true
  source: kube-apiserver command reference
  world: kubeadm
  steps:
    - ssh control-plane "sed -i 's/=NodeRestriction/=NodeRestriction,AlwaysPullImages/' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 40
    - run: ssh control-plane "sed -i 's/=Node,RBAC/=AlwaysAllow/' /etc/kubernetes/manifests/kube-apiserver.yaml"; sleep 40
      notes: kube-apiserver --authorization-mode

- id: kubeadm-commands-and-flags
  kubernetes: "1.32"
  full: true
  source: kubeadm 1.32 --help
  world: kubeadm
  steps:
    - {run: ssh node-1 kubeadm reset -f --dry-run, exit: 1, lacks: Stopping, notes: kubeadm reset --dry-run}
    - {run: ssh control-plane kubeadm upgrade diff, exit: 1, notes: kubeadm upgrade diff}
    - {run: ssh control-plane kubeadm token make, exit: 1, err: unknown command "make" for "kubeadm token"}
    - {run: ssh control-plane kubeadm token list --all, exit: 1, err: 'unknown flag: --all'}
    - {run: ssh control-plane kubeadm token create --groups a, exit: 0, notes: token create --groups}
    - {run: ssh control-plane kubeadm version -o short, out: '^v1\.32\.\d+$'}

- id: etcdctl-commands-and-flags
  source: etcd 3.5, etcdctl/README.md
  steps:
    - {run: etcdctl --endpoints 127.0.0.1:2379 user add tom, exit: 1, notes: etcdctl user}
    - {run: etcdctl --endpoints 127.0.0.1:2379 fetch a, exit: 1, err: unknown command "fetch"}
    - etcdctl put a 1
    - {run: etcdctl put a 2 --prev-kv, out: '^OK\na\n1$'}
    - {run: etcdctl get a --hex, notes: etcdctl --hex}

- id: full-width-punctuation
  source: POSIX Shell Command Language, Quoting
  steps:
    - {run: kubectl run web --image＝nginx, err: 'hint: .*full-width.*＝ with =', exit: 1}
    - {run: kubectl get pods -l “app=web”, err: 'curly quotes.*“ with "', exit: 1}
    - {run: "kubectl\u3000get pods", err: full-width or no-break space, exit: 127}
    - {run: kubectl get pods –o wide, err: '– with -', exit: 1}
    - {run: echo “done”, lacks: hint}
    - {run: 'echo "你好，世界" | grep -q other', exit: 1, lacks: hint}
    - {run: 'false', lacks: hint, exit: 1}

- id: saving-a-key-warns
  source: docs/reference/simulation.md
  steps:
    - openssl genrsa -out a.key 2048
    - {run: save a.key, err: weak by design, exit: 0}
    - kubectl create secret generic a --from-file=a.key --dry-run=client -o yaml > secret.yaml
    - {run: save secret.yaml, err: weak by design}
    - openssl req -x509 -key a.key -subj /CN=a -out a.crt
    - {run: save a.crt, lacks: weak, exit: 0}

- id: piped-input-of-docker-run
  source: docker container run reference, --interactive
  steps:
    - {run: echo 'echo hi' | docker run -i --rm alpine sh, out: '^hi$'}
    - {run: echo hi | docker run -i --rm alpine cat, out: '^hi$'}

- id: sed-appends-indented-lines
  source: GNU sed 4.9
  steps:
    - run: echo x | sed '/x/a\  - a\n  - b'
      out: '\Ax\n  - a\n  - b\n\Z'
    - {run: echo x | sed '/x/a   b', out: '\Ax\nb\n\Z'}
