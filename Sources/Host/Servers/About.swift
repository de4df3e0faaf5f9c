// Servers simulates the long-running programs in containers: web servers, databases, CoreDNS, the
// control plane's processes, and Python and Node.js scripts. It knows nothing about the cluster.
//
// A server is a value that conforms to `Server`. Its caller builds a `ServerHost` with the
// container's files, the time and the arguments, calls one method, and applies the effects that the
// host has collected, such as log output and open ports. A method that needs a response from
// another machine throws `ServerHalt.waiting` and is later run again from the start, so it must be
// deterministic and make the same requests in the same order.
//
// Logs and responses follow the real programs. A valid feature that is not simulated is reported as
// a `Limitation`. `FailedCall`, `ServerDecision` and `FileSearch` hold facts for the `why` command,
// and never affect the simulation.
//
// Start with Server.swift and ServerHost.swift, then read Programs/HelloApp.swift for a small
// example. `Servers` maps program names to types. The larger servers have their own folders:
// - Nginx: `NginxConfiguration` parses the configuration, and `NginxExchange` handles a request.
// - Scripts: `ScriptParser` and `ScriptRun` interpret a subset of Python and JavaScript.
// - SQL, MySQL, Postgres and Redis: a small shared SQL engine, and each database's protocol.
// - CoreDNS and ControlPlane: only these components' processes, with their configuration, ports
//   and logs. The Kubernetes layer does their work for the cluster.
