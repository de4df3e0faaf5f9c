// The command-line clients for PostgreSQL, MySQL, MariaDB and Redis. The servers and their message
// formats are in the `Servers` target.
//
// A client keeps no connection open. For each request, it encodes the login and the statement
// together, and sends them through the simulated network in one round trip (`Exchanges`). Name
// resolution and network rules therefore apply, but connection state does not outlive a request.
// `RedisClient` is the simplest client to start with.
