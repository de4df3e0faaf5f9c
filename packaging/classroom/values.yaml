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
    # Add `users` or `groups` in your second file.
    teacher:
      scopes: ["access:servers!user"]
  extraConfig:
    teachers: |
      from jupyterhub.roles import get_roles_for
      from kubernetes_asyncio.client import V1EnvVar, V1VolumeMount

      def mount_class_for_teachers(spawner, pod):
          """A teacher's Pod gets the whole volume, and keeps its own state out of data/, which is graded."""
          if any(role.name == "teacher" for role in get_roles_for(spawner.user.orm_user)):
              container = pod.spec.containers[0]
              (state,) = [mount for mount in container.volume_mounts if mount.mount_path == "/state"]
              state.sub_path = "teachers/" + state.sub_path.removeprefix("data/")
              container.volume_mounts.append(V1VolumeMount(name=state.name, mount_path="/class"))
              container.env.append(V1EnvVar(name="KUBESTEP_CLASS", value="/class"))
          return pod

      c.KubeSpawner.modify_pod_hook = mount_class_for_teachers

singleuser:
  image:
    name: registry.example.edu/kubestep-student
    tag: "1"
  cmd: kubestep-student
  extraEnv:
    XDG_STATE_HOME: /state
    KUBESTEP_ASSIGNMENTS: /assignments
    # The class's time zone, such as America/New_York.
    TZ: UTC
  storage:
    # Each student sees only their own folder of the class's volume. Never mount cache/ here: it holds verified scores.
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
  # The default adds a privileged init container, which baseline Pod Security refuses.
  # The NetworkPolicy below blocks the cloud metadata API instead.
  cloudMetadata: {blockWithIptables: false}
  networkPolicy:
    enabled: true
    # This leaves the hub, its proxy and DNS.
    egressAllowRules: {cloudMetadataServer: false, nonPrivateIPs: false, privateIPs: false}

cull:
  enabled: true
  timeout: 3600
