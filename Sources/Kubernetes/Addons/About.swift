// Cluster add-ons, which run in pods and so exist only once they are installed.
//
// Start in the PodControllers folder. An add-on implements `ControllerProgram`, and `PodController`
// runs it while its container is running. `WebsiteOperator` is the smallest complete example.
//
// - Calico: NetworkPolicy enforcement. Felix renders policies as iptables rules, beside flannel.
// - Ingress: ingress-nginx, which renders Ingresses as nginx.conf.
// - Gateway: NGINX Gateway Fabric, which deploys and configures an nginx for each Gateway.
// - Monitoring: metrics-server and Heapster.
//
// The add-ons handle no traffic themselves. They generate rules and configuration files, which the
// simulated packet filter and nginx then execute. A `ControllerProgram` watches and writes through
// the API server as its pod's ServiceAccount. nginx.conf for Ingresses is an exception, because
// `IngressStore` generates it directly from the store.
//
// Terms:
// - `home` is the container that a controller runs in. A `Place` identifies a container or a host.
// - A `Reason` is an explanation for the `why` command, computed on demand without changing state.
// - A `Limitation` is a note that tells the learner about a feature that is not simulated.
