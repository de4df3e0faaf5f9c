# What each case finds in its directory.
pods: |
  NAME   READY  STATUS            RESTARTS
  web-1  1/1    Running           0
  web-2  0/1    CrashLoopBackOff  12
  db-0   2/2    Running           3
pods.json: |
  {"items": [
    {"metadata": {"name": "web-1", "labels": {"tier": "front", "app.kubernetes.io/name": "web"}},
     "status": {"phase": "Running", "restarts": 0}},
    {"metadata": {"name": "db-0"}, "status": {"phase": "Pending", "restarts": 4}}
  ]}
html/index.html: |
  home
html/docs/index.html: |
  documentation
