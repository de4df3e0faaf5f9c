import Files
import Hashing
import Machines
import Resources
import Simulation
import Tree

// The file tree of each place: one for the workstation, one a machine, one a container.
extension World: HardwareSource {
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
      layers.append(
        MadeFiles(["/var/lib/kubelet/config.yaml": { KubeletStartup.configuration(world) }]))
    } else if kubelets[name] != nil {
      layers += [
        KubeletStartup.kubeletFiles(of: name, self), KubeletStartup.agentFiles(of: name),
        KubeletStartup.agentPrograms,
      ]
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
      ProcFiles(shared: shared, place: place), KernelFiles.hardware(shared, place),
      KernelFiles.status(at: now),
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
