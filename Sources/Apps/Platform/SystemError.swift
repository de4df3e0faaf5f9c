internal import Glibc
import Messages
internal import SystemPackage

/// An `Errno` with its Chinese text. Messages for the user use `text`; the simulation and transcripts use
/// `text.english`.
package struct SystemError: Error, Equatable {
  package static let notFound = Self(.noSuchFileOrDirectory)
  package static let permissionDenied = Self(.permissionDenied)
  package static let fileExists = Self(.fileExists)
  package static let notDirectory = Self(.notDirectory)
  package static let isDirectory = Self(.isDirectory)
  package static let fileTooLarge = Self(.fileTooLarge)
  package static let noSpace = Self(.noSpace)
  package static let notSupported = Self(.notSupported)
  package static let invalidArgument = Self(.invalidArgument)
  package static let brokenPipe = Self(.brokenPipe)
  package static let addressInUse = Self(.addressInUse)
  package static let addressNotAvailable = Self(.addressNotAvailable)
  /// The error that a C function has just reported.
  package static var last: Self { Self(Errno(rawValue: errno)) }

  let code: Errno

  init(_ code: Errno) { self.code = code }

  /// Runs a call of swift-system, which throws only `Errno`.
  static func catching<Result>(_ call: () throws -> Result) throws(SystemError) -> Result {
    do { return try call() } catch { throw Self(error as? Errno ?? .ioError) }
  }

  /// The C library's own wording, such as "Permission denied".
  package var message: String { code.description }

  package var text: Text {
    let english = message.prefix(1).lowercased() + message.dropFirst()
    return Text(english, Self.chinese[code.rawValue] ?? "系统错误 \(code.rawValue)（\(english)）")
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
