# `server` goes into a server block whose root has index.html and docs/index.html. $URL is its address.
return-text:
  server: location /health { return 200 "ok\n"; }
  script: curl -s -w '%{content_type}\n' $URL/healthz
exact-before-prefix:
  server: location = /a { return 200 "exact\n"; } location /a { return 200 "prefix\n"; }
  script: curl -s $URL/a $URL/a/b
regex-before-prefix:
  server: location /img { return 200 "prefix\n"; } location ~* \.png$ { return 200 "regex\n"; }
  script: curl -s $URL/img/a.PNG $URL/img/a.gif
single-page-application:
  server: location / { try_files $uri $uri/ /index.html; }
  script: curl -s $URL/orders/7 $URL/docs/
folder-redirect:
  server: ""
  script: curl -s -o /dev/null -w '%{http_code}\n' $URL/docs
post-to-file:
  server: ""
  script: curl -s -o /dev/null -w '%{http_code}\n' -d a $URL/index.html
rewrite:
  server: rewrite ^/v1/(.*)$ /$1 last;
  script: curl -s $URL/v1/docs/index.html
added-header:
  server: add_header X-Version 2;
  script: curl -sI $URL | grep -c X-Version; curl -sI $URL/absent | grep -c X-Version
error-page:
  server: error_page 404 /docs/index.html;
  script: curl -s -w '%{http_code}\n' $URL/absent
deny:
  server: location /docs { deny all; }
  script: curl -s -o /dev/null -w '%{http_code}\n' $URL/docs/
query-variable:
  server: location / { if ($arg_name = "") { return 400; } return 200 "$arg_name\n"; }
  script: curl -s "$URL/?name=Ada"; curl -s -o /dev/null -w '%{http_code}\n' $URL
proxy-with-path:
  server: location /api/ { proxy_pass http://127.0.0.1:PORT/docs/; }
  script: curl -s $URL/api/index.html
proxy-without-path:
  server: location /api/ { proxy_pass http://127.0.0.1:PORT/echo; } location /echo { return 200 "$uri\n"; }
  script: curl -s $URL/api/users
dead-upstream:
  server: location / { proxy_pass http://127.0.0.1:1; }
  script: curl -s -o /dev/null -w '%{http_code}\n' $URL
default-body-limit:
  server: location / { return 200 "accepted\n"; }
  script: dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; curl -s -o /dev/null -w '%{http_code}\n' --data-binary @big $URL
raised-body-limit:
  server: client_max_body_size 8m; location / { return 200 "accepted\n"; }
  script: dd if=/dev/zero of=big bs=1M count=2 2>/dev/null; curl -s --data-binary @big $URL
temporary-paths:
  server: uwsgi_temp_path .; scgi_temp_path .;
  script: curl -s $URL/
