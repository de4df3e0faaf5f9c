import Glibc
import Resources

/// An `errno` value. Messages for the user take `text`; the model and transcripts take `text.english`.
struct SystemError: Error {
  let code: Int32

  init(_ code: Int32 = errno) { self.code = code }

  var text: Text {
    let message = String(cString: strerror(code))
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
