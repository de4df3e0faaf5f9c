// DockerEngine simulates dockerd and Swarm. It shares the container runtime with the kubelet, but
// does not depend on the kubelet or on `World`. The `docker` client is in the Docker target.
//
// Start at `DockerDaemon.handle`, which receives a client's `DockerRequest`.
//
// - `DockerEngine` is the state of one machine's dockerd. It handles a request by changing that
//   state and returning `DockerEffect`s.
// - `DockerDaemon` applies those effects to the runtime, the disks and the network, through the
//   `DockerEnvironment` protocol.
// - `DockerNetworking` builds the bridges, veth pairs and iptables rules of Docker's networks.
// - `Swarm` and `SwarmManager` divide a swarm's state and effects in the same way.
// - The `DockerEnvironment+` files diagnose containers and images for `why`.
//
// Applying an effect can report a container's exit back to dockerd before the call returns. Do not
// keep a copy of an engine across such a call, and read its state through `env.docker` again.
//
// A Docker container's `Place` has an empty pod UID, and the container's ID as its name. A "wake"
// is a timer.
