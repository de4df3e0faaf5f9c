// HTTPServer is a small HTTP server on libevent's evhttp. It knows nothing about the simulation.
//
// Each server has one thread, `EventLoop`, which owns all connections and runs the handler. Other
// threads only wake it, through a socket. A request reaches the handler only if it passes
// `AccessPolicy`, which requires a secret token in the path unless a proxy authenticates users.
//
// Start with `HTTPServer` and `ServerResponse`, then read `Responder.respond`.
