import Resources
import Tree

/// Uploads and downloads. File contents travel as Base64 in JSON.
extension WebTutor {
  func fileResult(of request: WebRequest) throws -> Value {
    let store: FileStore = sessions.workspace.files
    switch request.action {
    case .transcript:
      let text: String = try sessions.workspace.transcript(of: request.key())
      return ["data": .string(Base64.encoded(text.utf8))]
    case .download:
      guard let bytes = store.files[try request.string("name")] else { throw WebError.notFound }
      return ["data": .string(Base64.encoded(bytes))]
    case .upload:
      guard let bytes = Base64.decoded(try request.string("data")) else {
        throw WebError.invalid("data must be Base64")
      }
      guard bytes.count <= FileStore.uploadLimit else {
        let limit: Int = FileStore.uploadLimit >> 20
        throw WebError(413, "An upload can have \(limit) MiB.", "上传的文件最大为 \(limit) MiB。")
      }
      try store.put(request.string("name"), bytes)
    case .delete: store.remove(try request.string("name"))
    default: break
    }
    return .array(
      store.files.sorted { $0.key < $1.key }.map {
        ["name": .string($0.key), "size": .int(Int64($0.value.count))]
      })
  }
}
