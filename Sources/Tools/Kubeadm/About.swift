// The tools that create and maintain a cluster: kubeadm, and in `Clients`, minikube and gcloud.
//
// Start with `Kubeadm.run`, which parses the command line with `KubeadmGrammar` and dispatches to
// one type for each subcommand, such as `KubeadmInit`. `Configuration` reads `--config` files, and
// `ControlPlane` has the phases that set up a control plane node.
//
// As on a real node, kubeadm writes certificates and static pod manifests, starts the kubelet and
// waits for the API server. The manifests and addresses come from the world's setup (`WorldSetup`),
// so only machines that the setup names as control plane nodes can run a control plane. Changes to
// the world itself, such as adding a GKE node, go through `System.install`.
//
// A real command, flag or setting that is not simulated produces a note (`KubeadmLimitations`).
// A failure also records a `Reason` for the `why` command where it can (`KubeadmReasons`).
