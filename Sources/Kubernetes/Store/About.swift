// Store holds etcd's data as a value: the current API objects, and the log of writes that watches
// and explanations read. It validates nothing, and etcd's members are simulated in `Cluster`.
//
// Every write increases the revision by one and becomes a `Change` in the `History`. An object's
// `resourceVersion` is the revision that wrote it. A `kind: Int` is an index into `Store.tables`:
// the built-in kinds come first, in the order of `Catalog.builtIn`, and added kinds follow.
//
// Start with `Store`, then `Table`.
