// Platform wraps the Linux system calls that kubestep needs: files, processes, threads, sockets,
// clocks and time zones. No other Swift target of the program imports Glibc or
// FoundationEssentials. Both are imported as `internal` here, so they do not leak to clients.
//
// These types act on the real machine, never on the simulated one. Failures are thrown as
// `SystemError`. Start with `FileDescriptor`.
