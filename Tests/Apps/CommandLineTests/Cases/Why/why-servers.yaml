- id: databases
  source: https://hub.docker.com/_/postgres
  world: docker
  steps:
    - docker network create back
    - docker run -d --name store --network back -v pg:/var/lib/postgresql/data -e POSTGRES_PASSWORD=quince postgres:16; sleep 10
    - docker exec store pg_isready
    - {run: why, lacks: ^Cause}
    - {run: docker exec store psql -c 'select 1', exit: 2}
    - {run: why, out: ['^Cause: PostgreSQL in store has no user root', -U postgres]}
    - {run: docker exec store psql -U postgres -d sales -c 'select 1', exit: 2}
    - {run: why, out: ['^Cause: .*no database named sales', POSTGRES_DB]}
    - {run: docker exec store psql -U postgres -c 'select * from bills', exit: 1}
    - {run: why, out: '^Cause: .*no table bills'}
    - docker run -d --name till --network back -e PGPASSWORD=medlar postgres:16 sleep 3600
    - {run: docker exec till psql -h store -U postgres -c 'select 1', exit: 2}
    - {run: why, out: '^Cause: The password that till sent from PGPASSWORD', lacks: quince}
    - {run: docker exec -e PGPASSWORD=cXVpbmNl till psql -h store -U postgres -c 'select 1', exit: 2}
    - {run: why, out: '^Cause: .*still base64-encoded'}
    - docker rm -f store
    - docker run -d --name store --network back -v pg:/var/lib/postgresql/data -e POSTGRES_PASSWORD=medlar postgres:16
    - {run: docker exec till psql -h store -U postgres -c 'select 1', exit: 2}
    - {run: why, out: ['^Cause: .*new POSTGRES_PASSWORD is ignored', Skipping initialization]}
    - docker run -d --name cache redis:7 --requirepass sloe
    - docker exec cache redis-cli get a || true
    - {run: why, out: '^Cause: Redis in cache requires a password'}
    - docker exec cache redis-cli -a sloe get a
    - {run: why, lacks: '^Cause: Redis'}

- id: nginx
  source: https://nginx.org/en/docs/http/ngx_http_core_module.html
  world: docker
  files:
    site.conf: |
      upstream pool { server one weight=3; server two; }
      server {
        listen 80;
        root /usr/share/nginx;
        location /pool/ { proxy_pass http://pool/; }
        location /self/ { proxy_pass http://localhost:7000; }
        location /staff/ { deny all; }
        location /files/ { root /usr/share/nginx/html; }
        location /app/ { try_files $uri /app/main.html; }
        location /again { return 302 http://localhost:8080/again; }
      }
  steps:
    - docker network create site; for n in one two; do docker run -d --name $n --network site nginx:1.27; done
    - docker run -d --name front --network site -p 8080:80 -v ./site.conf:/etc/nginx/conf.d/default.conf nginx:1.27
    - curl -s localhost:8080/pool/
    - {run: why, out: [rewrote the path to /, weighted round robin, weight=3], lacks: ^Cause}
    - curl -s localhost:8080/self/
    - {run: why, out: [docker logs front, grep -n proxy_pass]}
    - curl -s localhost:8080/staff/
    - {run: why, out: ['^Cause: front refuses /staff/ .*deny all.*default.conf:7', deny comes from line 7 of .*site.conf]}
    - curl -s localhost:8080/files/index.html
    - {run: why, out: ['^Cause: .*appends the whole path', alias]}
    - curl -s localhost:8080/app/cart
    - {run: why, out: ['^Cause: .*app/main.html', redirects internally in a loop]}
    - {run: 'curl -sL localhost:8080/again', exit: 47}
    - {run: why, out: '^Cause: .*in a loop with `return 302'}
    - {run: 'curl -sL localhost:8080/html', exit: 7}
    - {run: why, out: ['^Cause: .*own port 80 instead of the port 8080', absolute_redirect]}
    - docker exec front chmod 600 /usr/share/nginx/html/index.html
    - curl -s localhost:8080/html/
    - {run: why, out: '^Cause: .*as user 101, .*mode 600'}
    - docker exec front chmod 644 /usr/share/nginx/html/index.html
    - {run: why, lacks: ^Cause}

- id: backends-and-tunnels
  source: https://kubernetes.io/docs/reference/networking/virtual-ips/
  world: kubeadm
  steps:
    - kubectl create deployment echo --image=registry.k8s.io/serve_hostname --replicas=3
    - kubectl create service clusterip echo --tcp=80:9376
    - kubectl run probe --image=curlimages/curl --command -- sleep 3600
    - kubectl exec probe -- curl -s echo
    - {run: why, out: 'kube-proxy sent the request for Service echo to echo-.*random'}
    - {run: rewind, out: the connection is already open}
    - {run: rewind, out: longest matching prefix|kube-proxy sent}
    - kubectl patch service echo -p '{"spec":{"sessionAffinity":"ClientIP"}}'
    - for i in 1 2; do kubectl exec probe -- curl -s echo; done
    - {run: why, out: 'because sessionAffinity: ClientIP'}
    - kubectl patch service echo -p '{"spec":{"sessionAffinity":"None","internalTrafficPolicy":"Local"}}'
    - kubectl exec probe -- curl -s echo
    - {run: why, out: 'because internalTrafficPolicy: Local'}
    - ssh node-1 ip route get 192.168.56.12
    - {run: why, out: 'node-1 used the route 192.168.56.0/24 .*longest matching prefix'}
    - kubectl proxy &
    - curl -s localhost:8001/api/v1/namespaces/default/services/echo/proxy/
    - {run: why, out: ['^Cause: The proxy URL asks for an unnamed port', 'echo:80/proxy']}
    - curl -s localhost:8001/api/v1/namespaces/default/pods/$(kubectl get pods -o jsonpath='{.items[0].metadata.name}')/proxy/
    - {run: why, out: '^Cause: .*connects to port 80, .*listens on 9376'}
    - kubectl port-forward service/echo 7000:80 &
    - curl -s localhost:7000
    - {run: why, out: picks one pod when it starts}
    - kubectl delete pods -l app=echo
    - curl -s localhost:7000 || true
    - {run: why, out: '^Cause: kubectl port-forward stays with the one pod'}

- id: ingress-rules
  source: https://kubernetes.github.io/ingress-nginx/user-guide/ingress-path-matching/
  world: minikube
  steps:
    - minikube addons enable ingress; A=nginx.ingress.kubernetes.io
    - for n in old new; do kubectl run $n --image=traefik/whoami --port=80 --expose; done
    - kubectl create ingress shop --class=nginx --rule='a.test/*=old:80' --rule='a.test/cart*=new:80'
    - "curl -s -H 'Host: a.test' 192.168.49.2/cart/7"
    - {run: why, out: 'to Ingress shop \(a.test/cart\) because the longest matching path'}
    - "curl -s -H 'Host: a.test' 192.168.49.2/carts"
    - {run: why, out: whole segments}
    - kubectl create ingress trial --class=nginx --rule='a.test/*=new:80' --annotation $A/canary=true --annotation $A/canary-by-header=beta
    - "curl -s -H 'Host: a.test' -H 'beta: always' 192.168.49.2/"
    - {run: why, out: 'to Service new because the request has beta: always'}
    - kubectl create ingress docs --class=nginx --rule='b.test/docs*=old:80' --annotation $A/'rewrite-target=/$1'
    - "curl -s -H 'Host: b.test' 192.168.49.2/docs"
    - {run: why, out: rewrote the path to /, lacks: ^Cause}
    - "curl -s -H 'Host: b.test' 192.168.49.2/docs/logo.png"
    - {run: why, out: '^Cause: Ingress docs rewrites /docs/logo.png to /, .*capture group 1'}
    - "curl -s -H 'Host: b.test' 192.168.49.2/docs"
    - {run: why, lacks: Repaired}
    - kubectl annotate ingress docs $A/rewrite-target- $A/whitelist-source-range=203.0.113.0/24
    - {run: why, lacks: ^Cause}
    - "curl -s -H 'Host: b.test' 192.168.49.2/docs"
    - {run: why, out: ['^Cause: Ingress docs refuses /docs to the source address', whitelist-source-range]}
