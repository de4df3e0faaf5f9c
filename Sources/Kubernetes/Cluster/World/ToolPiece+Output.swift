import Machines

extension ToolPiece {
  /// A program's output after its first `seen` bytes.
  static func pieces(of output: HostOutput, after seen: Int) -> [ToolPiece] {
    var bytesToSkip = seen
    var new: [ToolPiece] = []
    for piece in output.pieces {
      let count = piece.text.utf8.count
      if bytesToSkip >= count {
        bytesToSkip -= count
        continue
      }
      let text =
        bytesToSkip == 0
        ? piece.text : String(decoding: piece.text.utf8.dropFirst(bytesToSkip), as: UTF8.self)
      new.append(ToolPiece(isError: piece.isError, text: text, file: piece.file))
      bytesToSkip = 0
    }
    return new
  }
}
