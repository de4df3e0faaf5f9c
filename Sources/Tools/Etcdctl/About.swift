// etcdctl and etcdutl, the command-line tools for the simulated cluster's etcd.
//
// Start with `Etcdctl.run`. It finds an `EtcdCommand`, parses its `EtcdFlags`, checks the TLS files
// and endpoints, and runs it. Commands send a `StoreQuery` through `System.store`, so they use the
// same store as the API server. Like the real client, a command that gets no response fails with
// "context deadline exceeded". A real command or flag that is not simulated produces a note
// (`EtcdLimitations`).
