// Cluster joins the simulator's components into one value, `World`, and runs simulated programs in
// it. It routes events between the API server, controllers, kubelets, Docker engines and network,
// and it implements what they run on: processes, systemd units, file systems, and etcd's members.
//
// Start with `World` and `World+Step.swift` for the event loop. Then read `System` and
// `World+Processes.swift` to see how a command runs. Both types have a map of their extensions.
//
// Terms:
// - Place: the workstation (the learner's simulated machine), another machine, or a container.
// - Real disk: the learner's actual files, which only the driver can read.
// - Process: a whole command line. A `pid` is its index in `World.processes`, whereas a process's
//   `number` is the PID that `ps` shows.
// - Tool: a network program, such as curl or ip, that runs inside the packet-level network
//   (`Fabric`) on behalf of a process.
// - Server: a built-in program, such as nginx, that listens in a container.
// - Frames: simulated packets. API requests and most probes bypass them.
// - External control plane: one that runs on no node, so that `World.controlPlane` is nil.
// - Network lab: a world with machines but no cluster (`World.isLaboratory`).
// - Note: a `Limitation`, which tells the learner that a feature is not simulated.
// - Effort: work counted in steps rather than time, so that limits are deterministic.
// - `cause`: the event that led to an action, which `why` follows. Nil means outside input.
// - `Ticket(0)`: marks a request whose response needs no matching.
//
// Two practices keep large worlds fast and small. Frequently run code calls a protocol's methods
// instead of reading its properties, because reading a property across targets copies the value.
// Also, the server in a container has its own state only when it differs from the other servers of
// the same image (`ContainerRuntime.sharedServers`).
