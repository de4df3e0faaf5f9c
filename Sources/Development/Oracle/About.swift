// Oracle compares the simulation's functions with results recorded from the real ones, such as
// Kubernetes' parsers, its scheduler and kube-proxy. The recordings are JSON files in
// `Tests/Development/OracleTests/Fixtures`.
//
// Each `OracleTable` checks one file by calling the code that the product runs. Every case must
// match unless it is a `KnownException`, and an exception that matches also fails. Start with
// `OracleRunner`; each of its extensions defines the tables of one area.
