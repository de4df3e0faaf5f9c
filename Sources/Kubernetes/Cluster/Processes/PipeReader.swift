/// The later stages of a pipeline.
///
/// The shell runs stages one after another, so a stage that waits, such as `kubectl get -w`, would
/// hold back all output. Whenever it waits, the later stages therefore run on a copy of `System`
/// and show their output so far. That trial run is a *preview*.
package struct PipeReader: Sendable {
  let pipe: Sink
  /// The pipe's content if the writer never ends.
  package internal(set) var endless: EndlessText?
  fileprivate let canClose: Bool
  fileprivate let preview: @Sendable (inout System) -> Bool
  /// The number of bytes in the pipe at the last preview.
  fileprivate var previewedSize: Int?
  /// The steps that the last preview took.
  fileprivate var previewEffort: Int = 0

  /// Up to this many bytes, every line is shown as soon as it is written.
  private static let unbufferedSize: Int = 4_096

  /// - Parameters:
  ///   - canClose: true when a stage may stop reading early, as `head` does.
  ///   - preview: prints the output so far; returns true when the stages need no more input.
  package init(
    of pipe: Sink, canClose: Bool, preview: @escaping @Sendable (inout System) -> Bool
  ) {
    self.pipe = pipe
    self.canClose = canClose
    self.preview = preview
  }

  /// A preview reads the whole pipe, so long output is shown in growing blocks while the writer only sends requests.
  fileprivate func needsPreview(size: Int, during call: Syscall) -> Bool {
    guard let previewedSize else { return true }
    if !canClose, size > Self.unbufferedSize, case .request = call {
      return size > previewedSize + previewedSize / 4
    }
    return size > previewedSize
  }
}

extension System {
  /// Previews all open pipelines at a wait that does not suspend the program. Returns false if a
  /// reader has closed its pipe.
  mutating func previewPipes(during call: Syscall) -> Bool {
    guard outputSink == innermostBuffer else { return true }
    let size = capturedSoFar.count
    for index in pipeReaders.indices.reversed() {
      let reader = pipeReaders[index]
      if reader.pipe == outputSink {
        guard reader.needsPreview(size: size, during: call) else { continue }
        pipeReaders[index].previewedSize = size
      } else if !reader.canClose {
        continue
      }
      var trial = self
      if reader.preview(&trial) { return false }
      pieces.include(preview: trial.pieces)
      pipeReaders[index].previewEffort = trial.effort.steps - effort.steps
    }
    return true
  }

  /// The steps of a replay that suspends at the present wait and previews its pipes.
  var replayEffort: Int {
    guard outputSink == innermostBuffer else { return effort.steps }
    return pipeReaders.reduce(effort.steps) { $0 + $1.previewEffort }
  }
}
