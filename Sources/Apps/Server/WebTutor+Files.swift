import AppSupport
import HTTPServer
import Tree

/// Uploads and downloads. File contents travel as Base64 in JSON.
extension WebTutor {
  /// Builds the learner's own replay page. It uses a copy of the transcript, because the session
  /// can continue meanwhile.
  func startPage(_ request: WebRequest) throws {
    let (text, lessons): (String, String?) = try sessions.workspace.pageSource(of: request.key())
    guard WebJob.count == 0 else {
      throw WebError(
        409, "Another page is being built. Try again in a moment.", "正在生成另一个网页，请稍后再试。")
    }
    try WebJob.start(request) { folder in
      let path: String = folder + "/session.cast"
      if let reason = Disk.put(path, Array(text.utf8)) { throw WebError.notSaved(reason) }
      let html: String = try WebJob.page(of: path, lessons: lessons, in: folder, request)
      let result: Value = ["data": .string(Base64.encoded(html.utf8))]
      return .json(result.json(), status: 200)
    }
  }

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
