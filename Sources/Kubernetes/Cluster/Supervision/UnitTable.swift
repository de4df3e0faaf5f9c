import Simulation

/// The systemd services of each machine. A row here gives a service its unit file, its entries in
/// `ps` and `ss`, its log, and support for every fault.
enum UnitTable {
  /// The services that are installed on a machine, sorted by name and without their current status.
  /// Empty if `host` is not a machine with systemd.
  static func units(of host: String, _ env: some UnitEnvironment) -> [MachineUnit] {
    let isNode = env.kubelets[host] != nil
    let isOfLaboratory = env.isLaboratory && env.isNetworkUnit("flanneld", on: host)
    guard
      isNode || env.isLaboratoryMachine(host) || env.docker.isInstalled(on: host)
        || env.isControlPlaneMachine(host)
    else {
      return []
    }
    var units: [MachineUnit] = []
    func add(
      _ name: String, _ description: String, _ command: String, pid: Int, mebibytes: Int64,
      restart: Int64, ports: [UnitPort] = [], as component: Component? = nil
    ) {
      units.append(
        MachineUnit(
          name: name, description: description, command: command, number: pid,
          memory: mebibytes << 20, restartSeconds: restart,
          component: component ?? .unit(name, on: host), ports: ports))
    }
    add(
      "systemd-journald", "Journal Service", "/lib/systemd/systemd-journald", pid: 241,
      mebibytes: 16, restart: 0)
    add(
      "cron", "Regular background program processing daemon", "/usr/sbin/cron -f", pid: 538,
      mebibytes: 2, restart: 0)
    if !env.isLaboratory {
      add(
        "ssh", "OpenBSD Secure Shell server",
        "sshd: /usr/sbin/sshd -D [listener] 0 of 10-100 startups", pid: 587, mebibytes: 8,
        restart: 0, ports: [.ssh])
    }
    if isNode || env.docker.isInstalled(on: host),
      !ContainerdFiles.areRemoved(on: host, in: env.files)
    {
      add(
        "containerd", "containerd container runtime", "/usr/bin/containerd", pid: 612,
        mebibytes: 48, restart: 5)
    }
    if env.docker.isInstalled(on: host) {
      add(
        "docker", "Docker Application Container Engine",
        "/usr/bin/dockerd --containerd=/run/containerd/containerd.sock", pid: 698, mebibytes: 76,
        restart: 2)
    }
    if let settings = env.kubelets[host]?.settings {
      add(
        "kubelet", "kubelet: The Kubernetes Node Agent",
        "/usr/bin/kubelet --bootstrap-kubeconfig=/etc/kubernetes/bootstrap-kubelet.conf --kubeconfig=/etc/kubernetes/kubelet.conf --config=/var/lib/kubelet/config.yaml",
        pid: 741, mebibytes: 84, restart: 10, ports: UnitPort.kubelet(settings), as: .kubelet(host))
    }
    if isOfLaboratory || isNode && env.controlPlane == nil {
      add(
        "flanneld", "flanneld overlay network", "/opt/bin/flanneld --ip-masq --kube-subnet-mgr",
        pid: 655, mebibytes: 14, restart: 2)
    }
    if isNode, env.controlPlane == nil {
      add(
        "kube-proxy", "Kubernetes Network Proxy",
        "/usr/local/bin/kube-proxy --proxy-mode=iptables --cluster-cidr=\(env.podRange)", pid: 668,
        mebibytes: 16, restart: 2, ports: [.proxyMetrics])
    }
    if env.isControlPlaneMachine(host) {
      for (index, member) in env.etcd.members.enumerated() {
        add(
          Component.etcd(index).name, "etcd key-value store",
          "/usr/local/bin/etcd --name=\(member.name)", pid: 620 + index, mebibytes: 45, restart: 5,
          as: .etcd(index))
      }
      add(
        "kube-apiserver", "Kubernetes API Server",
        "/usr/local/bin/kube-apiserver --etcd-servers=http://127.0.0.1:2379 --secure-port=6443 --authorization-mode=Node,RBAC",
        pid: 702, mebibytes: 250, restart: 5, as: .apiServer)
      add(
        "kube-controller-manager", "Kubernetes Controller Manager",
        "/usr/local/bin/kube-controller-manager --leader-elect=true --cluster-cidr=\(env.podRange)",
        pid: 724, mebibytes: 50, restart: 5, as: .controllerManager)
      add(
        "kube-scheduler", "Kubernetes Scheduler",
        "/usr/local/bin/kube-scheduler --leader-elect=true", pid: 733, mebibytes: 22, restart: 5,
        as: .scheduler)
    }
    if host == env.cloudManagerHost {
      add(
        "cloud-controller-manager", "Kubernetes Cloud Controller Manager",
        "/usr/local/bin/cloud-controller-manager --cloud-provider=example --leader-elect=true",
        pid: 728, mebibytes: 30, restart: 5, as: .cloudControllerManager)
    }
    return units.sorted { $0.name.precedes($1.name) }
  }
}
