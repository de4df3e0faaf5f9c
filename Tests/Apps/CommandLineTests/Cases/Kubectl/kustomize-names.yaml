- id: replicas-match-any-name
  source: kustomize, api/internal/builtins/ReplicaCountTransformer.go and api/internal/target/kusttarget_configplugin.go
  steps:
    - mkdir base team prod
    - kubectl create deployment web --image=nginx --dry-run=client -o yaml > base/web.yaml
    - "echo 'resources: [web.yaml]' > base/kustomization.yaml"
    - "echo '{resources: [../base], namePrefix: team-}' > team/kustomization.yaml"
    - run: >-
        for name in web team-web prod-team-web; do
        echo "{resources: [../team], namePrefix: prod-, replicas: [{name: $name, count: 7}]}" > prod/kustomization.yaml;
        kubectl kustomize prod | grep replicas; done
      out: '\A(  replicas: 7\n){3}\Z'
    - "echo '{resources: [../team], namePrefix: prod-, replicas: [{name: prod-web, count: 7}]}' > prod/kustomization.yaml"
    - {run: kubectl kustomize prod, err: resource with name prod-web does not match, exit: 1}
    - |
      cat > prod/kustomization.yaml <<'END'
      resources: [../team]
      namePrefix: prod-
      patchesJson6902:
        - target: {kind: Deployment, name: prod-team-web}
          patch: '[{"op": "replace", "path": "/spec/replicas", "value": 5}]'
      END
    - {run: kubectl kustomize prod 2>/dev/null, out: "replicas: 5"}
