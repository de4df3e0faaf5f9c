- id: queries-and-edits
  source: yq 4.53.2
  world: single
  files:
    shop.yaml: |
      kind: Deployment
      metadata:
        name: shop
        labels:
          tier-name: front
          build: "7"
      spec:
        replicas: 2
        containers:
        - name: web
          image: nginx
        - image: redis
          name: cache
      ---
      kind: Service
      metadata:
        name: door
    commented.yaml: "size: 1 # small\n"
  steps:
  - {run: yq .metadata.name shop.yaml, out: '\Ashop\n---\ndoor\n\Z'}
  - {run: yq e -N .metadata.labels.tier-name - < shop.yaml, out: '\Afront\nnull\n\Z'}
  - {run: "yq '.spec.containers[]' shop.yaml", out: '\Aname: web\nimage: nginx\nimage: redis\nname: cache\n\Z'}
  - {run: "yq 'select(.kind == \"Dep*\") | .metadata' shop.yaml", out: '\Aname: shop\nlabels:\n  tier-name: front\n  build: "7"\n\Z'}
  - {run: "yq 'select(.spec and .metadata.name | test(\"^s\")) | .spec.containers.1.name' shop.yaml", out: '\Acache\n\Z'}
  - {run: yq -o=json -I0 '.metadata | keys' shop.yaml, out: '\A\["name","labels"\]\n\["name"\]\n\Z'}
  - {run: "yq '.. | select(has(\"image\")) | .image' shop.yaml", out: '\Anginx\nredis\n\Z'}
  - {run: "yq '.spec.containers | map(.name)' shop.yaml", out: '\A- web\n- cache\n---\n\[\]\n\Z'}
  - {run: yq -o json -r .kind shop.yaml, out: '\ADeployment\nService\n\Z'}
  - {run: "echo '{\"z\":[1],\"a\":null}' | yq -P", out: '\Az:\n  - 1\na: null\n\Z'}
  - {run: "N=3 yq -n '.a.count = env(N) | .a.text = strenv(N) | .b = [1] | .b += 2'", out: '\Aa:\n  count: 3\n  text: "3"\nb:\n  - 1\n  - 2\n\Z'}
  - yq -i '(.spec.containers[] | select(.name == "web") | .image) = "httpd" | del(.metadata.labels)' shop.yaml
  - {run: cat shop.yaml, out: '^    - name: web\n      image: httpd$', lacks: labels}
  - {run: kubectl get namespace default -o yaml | yq .status, out: '\Aphase: Active\n\Z'}
  - {run: yq -e .nothing shop.yaml, exit: 1, err: no matches found}
  - {run: yq .spec.containers.name shop.yaml, exit: 1, err: cannot index array}
  - {run: "echo 'a: [' | yq .a", exit: 1, err: bad file}
  - {run: "yq -i '.size = 2' commented.yaml; cat commented.yaml", out: '\Asize: 2', notes: comments}
  - {run: yq 'explode(.)' shop.yaml, exit: 1, notes: explode}
  - {run: yq -o xml . shop.yaml, exit: 1, notes: xml}
  - {run: yq ea . shop.yaml, exit: 1, notes: eval-all}
- id: in-place-without-a-file
  source: https://github.com/mikefarah/yq (cmd/utils.go)
  world: single
  steps:
  - {run: "echo 'a: 1' | yq -i .a=2 -", exit: 1, err: write in place flag only applicable}
