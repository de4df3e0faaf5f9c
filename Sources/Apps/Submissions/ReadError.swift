import Messages
import Platform

/// Why a file, folder or zip entry could not be read.
enum ReadError: Error {
  case system(SystemError)
  case corruptZip, corruptEntry, encrypted
  case notText(TextEncoding.Mismatch)
  case transcriptTooLarge, zipTooLarge, zipTooDeep, folderTooDeep
  case tooManyEntries(limit: Int)
  case tooManyBytes(limit: Int)

  var message: Text {
    switch self {
    case .system(.notFound):
      return Text("no such file or directory", "文件或目录不存在")
    case .system(.permissionDenied):
      return Text("permission denied", "没有读取权限")
    case .system(let error):
      let reason = error.message.lowercased()
      return Text(reason, "无法读取：\(reason)")
    case .corruptZip:
      return Text("the zip is corrupt or incomplete", "zip 文件已损坏或不完整")
    case .corruptEntry:
      return Text("the zip entry is corrupt", "zip 中的该文件已损坏")
    case .encrypted:
      return Text("the zip entry is encrypted; unpack it first", "zip 中的该文件已加密，请先解压")
    case .notText(let error):
      return Text(
        "line \(error.line): \(error.message.english)", "第 \(error.line) 行：\(error.message.chinese)"
      )
    case .transcriptTooLarge:
      let limit = Self.size(SubmissionLimits.transcriptBytes)
      return Text("exceeds the transcript size limit of \(limit)", "超过记录文件的大小上限（\(limit)）")
    case .zipTooLarge:
      let limit = Self.size(SubmissionLimits.nestedZipBytes)
      return Text(
        "exceeds the size limit of \(limit) for a nested or piped zip",
        "嵌套或经管道传入的 zip 超过大小上限（\(limit)）")
    case .zipTooDeep:
      let limit = SubmissionLimits.zipNesting
      return Text("exceeds the zip nesting limit of \(limit)", "zip 嵌套超过上限（\(limit) 层）")
    case .folderTooDeep:
      let limit = SubmissionLimits.folderDepth
      return Text("exceeds the folder depth limit of \(limit)", "文件夹嵌套超过上限（\(limit) 层）")
    case .tooManyEntries(let limit):
      return Text(
        "not read in full: the limit of \(limit) zip entries was exceeded",
        "未能完整读取：zip 中的文件数超过上限（\(limit) 个）")
    case .tooManyBytes(let limit):
      return Text(
        "not read in full: the limit of \(Self.size(limit)) of unpacked data was exceeded",
        "未能完整读取：解压后的总大小超过上限（\(Self.size(limit))）")
    }
  }

  private static func size(_ bytes: Int) -> String {
    bytes.isMultiple(of: 1 << 30) ? "\(bytes >> 30) GiB" : "\(bytes >> 20) MiB"
  }
}
