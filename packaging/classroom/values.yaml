# Values for JupyterHub's Helm chart. Apply storage.yaml first, and put your image, host name and sign-in in a second file.
hub:
  config:
    JupyterHub:
      # The chart's default accepts any password. With this one, nobody can sign in until you name another.
      authenticator_class: "null"
      # A student whose server has ended or was culled gets a new one by reloading.
      implicit_spawn_seconds: 0.1
  # A whole class signs in within a few minutes.
  concurrentSpawnLimit: 0
  loadRoles:
    # Unlike the default role, this one cannot create API tokens.
    user:
      scopes: ["read:users!user", "servers!user", "access:servers!user", "users:activity!user"]

singleuser:
  image:
    name: registry.example.edu/kubestep-student
    tag: "1"
  cmd: kubestep-student
  extraEnv:
    XDG_STATE_HOME: /state
    KUBESTEP_ASSIGNMENTS: /assignments
  storage:
    # Each student sees only their own folder of the class's volume.
    type: static
    homeMountPath: /state
    static:
      pvcName: kubestep-class
      subPath: data/{username}
    extraVolumeMounts:
      # "home" is the chart's name for the static volume.
      - {name: home, mountPath: /assignments, subPath: assignments, readOnly: true}
  cpu: {guarantee: 0.05, limit: 1}
  # The limit is above kubestep's own, which reports the problem to the student.
  memory: {guarantee: 256M, limit: 1280M}
  networkPolicy:
    enabled: true
    # This leaves the hub, its proxy and DNS.
    egressAllowRules: {cloudMetadataServer: false, nonPrivateIPs: false, privateIPs: false}

cull:
  enabled: true
  timeout: 3600
