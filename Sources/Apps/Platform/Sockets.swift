internal import Glibc
internal import SystemPackage

/// Non-blocking stream sockets. An IPv6 address is any that contains a colon, and has no brackets.
package enum Sockets {
  private static let type = Int32(
    SOCK_STREAM.rawValue | SOCK_NONBLOCK.rawValue | SOCK_CLOEXEC.rawValue)

  /// The canonical form of an IP address; nil if it is invalid.
  package static func canonical(address: String) -> String? {
    let family = address.contains(":") ? AF_INET6 : AF_INET
    var binary = in6_addr()
    var text = [UInt8](repeating: 0, count: Int(INET6_ADDRSTRLEN))
    guard inet_pton(family, address, &binary) == 1,
      inet_ntop(family, &binary, &text, socklen_t(INET6_ADDRSTRLEN)) != nil
    else { return nil }
    return String(decoding: text.prefix { $0 != 0 }, as: UTF8.self)
  }

  /// Opens a listening TCP socket. If `port` is 0, it is set to the one that the kernel chose.
  package static func listen(on address: String, port: inout UInt16) throws(SystemError)
    -> FileDescriptor
  {
    let family = address.contains(":") ? AF_INET6 : AF_INET
    let file = try check(socket(family, type, 0))
    let listener = FileDescriptor(owning: file)
    var one: Int32 = 1
    setsockopt(file, SOL_SOCKET, SO_REUSEADDR, &one, 4)
    setsockopt(file, Int32(IPPROTO_TCP), TCP_NODELAY, &one, 4)
    // One `sockaddr_in6` holds either family, because both start with the family and the port. An
    // IPv4 address follows them directly, at the offset of `sin6_flowinfo`.
    var storage = sockaddr_in6()
    storage.sin6_family = sa_family_t(family)
    storage.sin6_port = port.bigEndian
    let parsed =
      family == AF_INET6
      ? inet_pton(family, address, &storage.sin6_addr)
      : inet_pton(family, address, &storage.sin6_flowinfo)
    guard parsed == 1 else { throw .invalidArgument }
    var size = socklen_t(MemoryLayout<sockaddr_in6>.size)
    let isListening = withUnsafeMutablePointer(to: &storage) { pointer in
      let address = UnsafeMutableRawPointer(pointer).assumingMemoryBound(to: sockaddr.self)
      return bind(file, address, size) == 0 && Glibc.listen(file, 128) == 0
        && getsockname(file, address, &size) == 0
    }
    guard isListening else { throw .last }
    port = storage.sin6_port.bigEndian
    return listener
  }

  /// Opens a listening Unix socket that only this user can connect to. It replaces a stale socket,
  /// such as one that a killed process left behind, but no other file.
  package static func listen(atPath path: String) throws(SystemError) -> FileDescriptor {
    var storage: sockaddr_un = sockaddr_un()
    storage.sun_family = sa_family_t(AF_UNIX)
    guard path.utf8.count < MemoryLayout.size(ofValue: storage.sun_path) else {
      throw SystemError(.fileNameTooLong)
    }
    guard !path.isEmpty else { throw .notFound }
    withUnsafeMutableBytes(of: &storage.sun_path) { $0.copyBytes(from: path.utf8) }
    let call = { (function: (Int32, UnsafePointer<sockaddr>, socklen_t) -> Int32, file: Int32) in
      withUnsafePointer(to: storage) { pointer in
        function(
          file, UnsafeRawPointer(pointer).assumingMemoryBound(to: sockaddr.self),
          socklen_t(MemoryLayout<sockaddr_un>.size))
      }
    }
    if let status = try? FileStatus(of: path, followingLinks: false) {
      guard status.isSocket else { throw .fileExists }
      let probe = FileDescriptor(owning: try check(socket(AF_UNIX, type, 0)))
      if call({ connect($0, $1, $2) }, probe.rawValue) < 0, errno == ECONNREFUSED { unlink(path) }
    }
    let listener = FileDescriptor(owning: try check(socket(AF_UNIX, type, 0)))
    try check(call({ bind($0, $1, $2) }, listener.rawValue))
    try check(chmod(path, 0o600))
    try check(Glibc.listen(listener.rawValue, 128))
    return listener
  }

  package static func pair() throws(SystemError) -> (FileDescriptor, FileDescriptor) {
    var ends: [Int32] = [0, 0]
    try check(socketpair(AF_UNIX, type, 0, &ends))
    return (FileDescriptor(owning: ends[0]), FileDescriptor(owning: ends[1]))
  }

  /// Sends one byte to wake the peer, unless the socket is full or closed.
  package static func wake(_ socket: FileDescriptor) {
    _ = send(socket.rawValue, "!", 1, Int32(MSG_NOSIGNAL))
  }

  /// Takes a raw descriptor, because a C library may own the socket.
  package static func shutdown(_ socket: Int32, writingOnly: Bool = false) {
    Glibc.shutdown(socket, Int32(writingOnly ? SHUT_WR : SHUT_RDWR))
  }
}
