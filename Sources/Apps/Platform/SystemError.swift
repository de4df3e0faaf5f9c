internal import Glibc
import Messages

/// An `errno` value. Messages for the user use `text`; the simulation and transcripts use
/// `text.english`.
package struct SystemError: Error, Equatable {
  package static let notFound = Self(code: ENOENT)
  package static let permissionDenied = Self(code: EACCES)
  package static let fileExists = Self(code: EEXIST)
  package static let notDirectory = Self(code: ENOTDIR)
  package static let isDirectory = Self(code: EISDIR)
  package static let fileTooLarge = Self(code: EFBIG)
  package static let notSupported = Self(code: ENOTSUP)
  package static let invalidArgument = Self(code: EINVAL)
  package static let brokenPipe = Self(code: EPIPE)
  package static let addressInUse = Self(code: EADDRINUSE)
  package static let addressNotAvailable = Self(code: EADDRNOTAVAIL)
  /// The error that a C function has just reported.
  package static var last: Self { Self(code: errno) }

  let code: Int32

  /// The C library's own wording, such as "Permission denied".
  package var message: String { String(cString: strerror(code)) }

  package var text: Text {
    let english = message.prefix(1).lowercased() + message.dropFirst()
    return Text(english, Self.chinese[code] ?? "系统错误 \(code)（\(english)）")
  }

  private static let chinese: [Int32: String] = [
    EACCES: "权限不够", EAGAIN: "资源暂时不可用", EDQUOT: "超出磁盘配额", EEXIST: "文件已存在",
    EFBIG: "文件过大", EIO: "输入/输出错误", EISDIR: "是一个目录", ELOOP: "符号链接的层数过多",
    EMFILE: "打开的文件过多", ENAMETOOLONG: "文件名过长", ENOENT: "没有那个文件或目录", ENOMEM: "内存不足",
    ENOSPC: "设备上没有空间", ENOTDIR: "不是目录", EPERM: "不允许的操作", EPIPE: "管道已断开",
    EROFS: "只读文件系统",
  ]
}

/// Throws `errno` if the result of a system call is negative.
@discardableResult
func check<Result: SignedInteger>(_ result: Result) throws(SystemError) -> Result {
  guard result >= 0 else { throw .last }
  return result
}
