// The content of the simulated internet: the Kubernetes documentation's examples, add-on manifests,
// a few web pages and Git repositories. All files are embedded from `Data`.
//
// Start with `Sites.get`, which maps a URL to a response. This target only looks up content. Name
// resolution and connections are simulated in `Machines`.
