// Node implements what happens on a node: the kubelet, the container runtime's operations, volumes
// and resource usage. Docker containers use the same runtime operations. Start with `Kubelet`.
//
// - Kubelet: the node agent and its state for each pod.
// - Runtime: starting and removing containers (`ContainerLifecycle`), and probes (`Prober`).
// - Servers: running simulated servers in containers (`ServerRunner`), and their logs.
// - Containers: a container's environment, identity and file system, derived from its pod.
// - Storage: mounting volumes, and dynamic provisioning.
// - Usage: CPU, memory and disk usage, kubelet metrics and eviction signals.
// - Reasons: the kubelet's explanations for `why`.
//
// These types have no access to `World`. They take plain values or a narrow protocol, such as
// `ProbeEnvironment`, in a parameter named `env`. For each area, one file named `World+AREA.swift`
// in the Cluster target routes events to them.
//
// Their operations are reentrant, because a container can exit and restart within one event. Do
// not keep a copy of their state across a call, because the copy can become stale.
//
// Two practices keep large worlds fast and small:
// - Frequently run code calls a protocol's methods instead of reading its properties, because
//   reading a property across targets copies the value.
// - The simulated server in a container has its own state only when that server differs from the
//   others of the same image. A container that shares that state is called "common".
//
// A `Place` identifies a container or a machine. A background timer or request does not keep the
// world from being settled.
