import Files
import Hashing
import Machines
import Resources
import Simulation
import Tree

// The file tree of each place: one for the workstation, one a machine, one a container.
extension World {
  private static let workstationFiles = FileTree([
    ("/etc/hostname", FileNode(.text("workstation\n"))), ("/home", .folder),
    (ShellSession.home, FileNode(.folder, user: 1000, group: 1000)), ("/tmp", .sharedFolder),
  ])

  /// The disk of the learner's own machine, which lies over the one that kubestep was started on.
  static let workstationDisk = "workstation"
  static func hostDisk(_ name: String) -> String { "host/" + name }
  /// A container's own layer over its image.
  static func layerDisk(_ place: ProcessContext.Place) -> String {
    guard case .container(_, let pod, let name) = place else { return "" }
    return "container/\(pod)/\(name)"
  }
  /// Where a node keeps what is a pod's own.
  static func podFolder(_ uid: String) -> String { "/var/lib/kubelet/pods/" + uid }

  func fileView(at place: ProcessContext.Place) -> FileView {
    switch place {
    case .workstation:
      let world = Shared(wrappedValue: self)
      var root = Mount("/", source: "/dev/sda1", type: "ext4")
      root.disk = Self.workstationDisk
      root.layers = [
        Self.workstationFiles,
        UnitFiles { world.wrappedValue.standingUnits(of: Self.workstationName) },
      ]
      let kernel = kernelMounts(over: Self.workstationDisk, at: place, in: world)
      return FileView([root] + kernel.filter { $0.point != "/dev" })
    case .host(let name): return hostView(name)
    case .container:
      if let spec = runtime.standaloneContainer(at: place)?.spec
        ?? DockerDaemon.createdContainer(at: place, self)
      {
        return spec.fileView(
          kernelMounts: kernelMounts(over: Self.layerDisk(spec.place), at: spec.place))
      }
      guard let view = container(at: place) else {
        var root = Mount("/", source: "overlay", type: "overlay")
        root.disk = Self.layerDisk(place)
        return FileView([root])
      }
      return containerView(view, place)
    }
  }

  /// Whom programs of a place act as when they touch files.
  func fileUser(at place: ProcessContext.Place) -> FileUser {
    switch place {
    case .workstation: FileUser(user: 1000, group: 1000, mayAll: true)
    case .host: .root
    case .container: runtimeContainer(at: place)?.user ?? .root
    }
  }

  // MARK: Machines

  private func hostView(_ name: String) -> FileView {
    var view = FileView([hostMount("/", of: name)])
    for mount in kernelMounts(over: Self.hostDisk(name), at: .host(name)) { view.add(mount) }
    return view
  }

  /// A machine's disk, or a folder of it, mounted somewhere.
  func hostMount(_ point: String, of name: String, folder: String = "") -> Mount {
    var mount = Mount(point, source: "/dev/sda1", type: "ext4")
    mount.disk = Self.hostDisk(name)
    mount.folder = folder
    mount.layers = hostLayers(name)
    return mount
  }

  private func hostLayers(_ name: String) -> [any FileLayer] {
    let (world, hostName) = (self, hostName(of: .host(name)))
    var layers: [any FileLayer] = [
      MadeFiles([
        "/etc/hostname": { hostName + "\n" }, "/etc/hosts": { world.machineHosts },
        "/etc/machine-id": {
          (world.api.store.get(Node.self, ObjectKey("", name))?.status.nodeInfo.machineID
            ?? String(SHA256.hex(of: name).prefix(32))) + "\n"
        },
        "/etc/resolv.conf": { world.machineResolver },
      ]),
      BaseFiles.debian,
    ]
    if kubelets[name] != nil { layers.append(PackageFiles.layer) }
    layers.append(UnitFiles { world.standingUnits(of: name) })
    if controlPlane == nil, kubelets[name] != nil {
      layers.append(MadeFiles(["/var/lib/kubelet/config.yaml": { world.kubeletConfiguration }]))
    } else if kubelets[name] != nil {
      layers += [kubeletFiles(of: name), Self.agentFiles(of: name), Self.agentPrograms]
    }
    if let certificates = certificates(of: name) {
      layers.append(
        CertificateFiles(
          certificates: certificates, server: "https://\(kubelets[name]?.address ?? ""):6443"))
    }
    if kubelets[name] != nil { layers.append(PodLogFiles(world: self, node: name)) }
    if let fabric = network?.fabric, let machine = fabric.machine(named: name) {
      layers.append(NetworkFiles(texts: fabric.machines[machine.index].files))
    }
    return layers
  }

  /// The settings of every kubelet, as kubeadm writes them.
  var kubeletConfiguration: String {
    let tree: Value = [
      "apiVersion": "kubelet.config.k8s.io/v1beta1",
      "authentication": [
        "anonymous": ["enabled": false],
        "webhook": ["cacheTTL": "0s", "enabled": true],
        "x509": ["clientCAFile": "/etc/kubernetes/pki/ca.crt"],
      ],
      "authorization": ["mode": "Webhook"], "cgroupDriver": "systemd",
      "clusterDNS": [.string(api.services.nameServer)], "clusterDomain": "cluster.local",
      "containerRuntimeEndpoint": "unix:///var/run/containerd/containerd.sock",
      "healthzBindAddress": "127.0.0.1", "healthzPort": 10248, "kind": "KubeletConfiguration",
      "rotateCertificates": true, "staticPodPath": "/etc/kubernetes/manifests",
    ]
    return tree.yaml()
  }

  /// The certificates of a machine that kubeadm has made a control plane; nil for any other.
  func certificates(of host: String) -> ClusterCertificates? {
    guard controlPlane?.nodes.contains(host) == true, let address = kubelets[host]?.address else {
      return nil
    }
    return ClusterCertificates(host: host, address: address, service: api.services.serverAddress)
  }

  /// The certificates of the API server's machine; where a provider runs it out of sight, those of the usual one.
  var serverCertificates: ClusterCertificates {
    controlPlaneNode.flatMap { certificates(of: $0) }
      ?? ClusterCertificates(service: api.services.serverAddress)
  }

  /// `/etc/hosts` of a machine, with the nodes' addresses on the LAN.
  var machineHosts: String {
    let nodes = kubelets.names.compactMap { kubelets[$0] }
    let router = Fabric.router(nodes)
    return "127.0.0.1 localhost\n"
      + nodes.enumerated().map { "\(Fabric.address(of: $1, $0, behind: router)) \($1.node)\n" }
      .joined()
  }

  /// The kernel's information files, such as `/proc/uptime`.
  var procFiles: MadeFiles {
    let now = now
    return MadeFiles([
      "/proc/uptime": {
        let up = now.microseconds / 10_000
        let fraction = String(up % 100 + 100).dropFirst()
        return "\(up / 100).\(fraction) \(up / 100).\(fraction)\n"
      },
      "/proc/loadavg": { "0.00 0.01 0.05 1/100 7\n" },
      "/proc/version": {
        "Linux version 6.1.0-32-amd64 (debian-kernel@lists.debian.org) (gcc-12 (Debian 12.2.0-14) 12.2.0, GNU ld (GNU Binutils for Debian) 2.40) #1 SMP PREEMPT_DYNAMIC Debian 6.1.129-1 (2025-03-06)\n"
      },
    ])
  }

  /// The kernel's view of processors and memory: the machine's, in containers too.
  private static func hardwareFiles(
    _ world: Shared<World>, _ place: ProcessContext.Place
  ) -> MadeFiles {
    MadeFiles([
      "/proc/mounts": {
        world.wrappedValue.fileView(at: place).mounts.map {
          "\($0.source) \($0.point) \($0.type) \($0.isReadOnly ? "ro" : "rw"),relatime 0 0\n"
        }.joined()
      },
      "/proc/cpuinfo": {
        let count = world.wrappedValue.processors(at: place)
        return (0..<count).map { number in
          """
          processor\t: \(number)
          vendor_id\t: GenuineIntel
          cpu family\t: 6
          model\t\t: 85
          model name\t: Intel(R) Xeon(R) CPU @ 2.20GHz
          cpu MHz\t\t: 2200.000
          cpu cores\t: \(count)

          """
        }.joined(separator: "\n")
      },
      "/proc/meminfo": {
        let (total, used) = world.wrappedValue.machineMemory(at: place)
        let cache = min(total - used, total / 6)
        let rows: [(String, Int64)] = [
          ("MemTotal", total), ("MemFree", total - used - cache), ("MemAvailable", total - used),
          ("Buffers", cache / 10), ("Cached", cache * 9 / 10), ("SwapCached", 0), ("SwapTotal", 0),
          ("SwapFree", 0),
        ]
        return rows.map { name, bytes in
          let (title, number) = (name + ":", String(bytes / 1024))
          return title
            + String(repeating: " ", count: max(1, 24 - title.utf8.count - number.utf8.count))
            + number + " kB\n"
        }.joined()
      },
    ])
  }

  /// File systems that are no disk; what is written to them goes with the machine or container.
  func kernelMounts(
    over disk: String, at place: ProcessContext.Place, in world: Shared<World>? = nil
  ) -> [Mount] {
    var devices = Mount("/dev", source: "tmpfs", type: "tmpfs")
    devices.disk = disk
    devices.folder = "/dev"
    devices.layers = [BaseFiles.devices]
    var kernel = Mount("/proc", source: "proc", type: "proc")
    kernel.folder = "/proc"
    let shared = world ?? Shared(wrappedValue: self)
    kernel.layers = [
      ProcFiles(shared: shared, place: place), Self.hardwareFiles(shared, place), procFiles,
    ]
    var groups = Mount("/sys/fs/cgroup", source: "cgroup2", type: "cgroup2")
    groups.isReadOnly = true
    groups.layers = [LateFiles { CgroupFiles.tree(at: place, shared.wrappedValue) }]
    var system = Mount("/sys", source: "sysfs", type: "sysfs")
    system.isReadOnly = true
    system.layers = [LateFiles { FileTree([("/fs", .folder)]) }]
    return [kernel, devices, system, groups]
  }

  /// The disk on which a machine keeps its own files, volumes among them.
  package static func disk(of machine: String) -> String {
    machine == "workstation" ? workstationDisk : hostDisk(machine)
  }

  /// The release that a package brought to a machine.
  func release(of package: String, on host: String) -> Release {
    guard case .node(let file)? = files[Self.hostDisk(host), InstalledPackages.path],
      let text = file.text, let item = InstalledPackages(text)[package]
    else { return .usual }
    return Release(item.version) ?? .usual
  }
}

extension World {
  /// Puts a file into the home of the learner's own machine, as if it had always been there.
  package mutating func place(file path: String, _ text: String) {
    files[Self.workstationDisk, FilePath.absolute(path, in: ShellSession.home)] = .node(
      FileNode(.text(text), user: 1000, group: 1000, changed: now.unixSeconds))
  }

  /// The path by which the outside finds a file: relative to where the session was started.
  static func diskPath(_ path: String) -> String {
    let home = ShellSession.home + "/"
    if path == ShellSession.home { return "." }
    return path.hasPrefix(home) ? String(path.dropFirst(home.count)) : path
  }
}
