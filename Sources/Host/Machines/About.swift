// The Linux network stack of simulated machines and pods, and the command-line tools that use it.
// Packets are real bytes that cross veth pairs, bridges, routing tables, netfilter and tunnels.
// Comments name the kernel function that a method imitates, such as `ip_forward`.
//
// Start with `Fabric`, which holds all state and maps the folders. Then follow a frame from
// `Fabric.arrive`, or a program from `Fabric.start` and `Tools/Ping.swift`.
//
// Terms:
// - Fabric: all machines, with their network namespaces, devices and network programs.
// - Signal: an event for the fabric, such as the arrival of a frame or a timer (`FabricSignal`).
// - Lineage: a number that a packet gets when it is first sent. Forwarding, NAT, encapsulation and
//   replies by the kernel keep it, so a trace can pick out related frames.
// - Hop: one recorded decision about a packet, such as the matching route (`Hop`).
// - Planned namespace: a pod's namespace that is not built until something uses it (`PodPlan`).
// - Shared entries: routes, neighbors and FDB entries that are derived from flannel's leases on
//   each lookup instead of being stored on every node (`SharedEntries.swift`).
// - Service: a server that responds on a socket without a process (`SocketService`). With a capital
//   S in `Proxy` and `Names`, the word means a Kubernetes Service.
// - Tool: a program such as ip, ping or curl (`HostTool`). It makes system calls through
//   `HostSystem`, and resumes by running again over the recorded results of its earlier calls.
// - Lab: a fabric with its own event queue, for tests and for probes on a copy (`Lab`).
//
// Durations are in microseconds unless a name says otherwise. The `kind` of a packet, rule or
// `ProxyPort` is an IP protocol number. Device 0 of every namespace is the loopback device.
