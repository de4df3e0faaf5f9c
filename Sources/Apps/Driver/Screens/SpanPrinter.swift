import Lessons
import Narration
import Shell
import Terminal
import Typography

/// Prints the output of one input line on the terminal, mapping span styles to colors.
package struct SpanPrinter {
  package let profile: TerminalProfile
  /// True to show each frame of `watch` long enough to be seen.
  package var holdsFrames: Bool = false
  /// True for the output of `why`, in which the command that caused the problem is colored.
  package var isTellingCauses: Bool = false
  /// Wraps wide table rows, because simulated programs do not know the window's width.
  var folding = RowFolding()

  package init(
    profile: TerminalProfile, holdsFrames: Bool = false, isTellingCauses: Bool = false,
    folding: RowFolding = RowFolding()
  ) {
    self.profile = profile
    self.holdsFrames = holdsFrames
    self.isTellingCauses = isTellingCauses
    self.folding = folding
  }

  package mutating func print(_ span: Span) {
    if profile.hasColor, span.style != .error, let tinted = span.tinted {
      let text: String = [.output, .keyLine].contains(span.style) ? folded(span.text) : span.text
      let runs: [StyledText] = tinted.laidOut(as: text).runs.map { styled($0, in: span.style) }
      return Output.write(StyledText(joining: runs))
    }
    switch span.style {
    case .output: print(span.text, to: Output.write)
    case .error, .limitation: print(span.text, to: Output.message)
    case .keyLine: Output.write(styled(Span(.keyLine, folded(span.text))))
    default: Output.write(styled(span))
    }
  }

  /// Maps a span's style to terminal attributes. The text must be clear without them too.
  package func styled(_ span: Span) -> StyledText {
    switch span.style {
    case .text, .output, .error, .limitation: StyledText(span.text)
    case .rule, .emphasis, .keyLine: profile.styled(span.text, .bold)
    case .code, .command: profile.styled(span.text, .cyan)
    case .question, .hint: profile.styled(span.text, .yellow)
    case .right: profile.styled(span.text, .green)
    case .wrong: profile.styled(span.text, .red)
    case .quote, .note: profile.styled(span.text, .dim)
    }
  }

  package func styled(_ run: TintedText.Run, in style: Span.Style) -> StyledText {
    switch run.tint {
    case nil: styled(Span(style, run.text))
    case .health(.ok): profile.styled(run.text, .green)
    case .health(.pending): profile.styled(run.text, .yellow)
    case .health(.down): profile.styled(run.text, .bold, .red)
    case .actor: profile.styled(run.text, .bold, .magenta)
    case .changed: profile.styled(run.text, .bold, .cyan)
    case .command: profile.styled(run.text, .cyan)
    case .faint: profile.styled(run.text, .dim)
    }
  }

  private mutating func folded(_ text: String) -> String {
    profile.isOutputTerminal ? folding.text(text, width: profile.columns) : text
  }

  /// Prints a program's output. Each frame of `watch` is drawn over the one before it.
  private mutating func print(_ text: String, to stream: (StyledText) -> Void) {
    // The escape sequence of `clear` bypasses the output filter.
    if text == Shell.clearing { return Output.clearScreen() }
    guard text.contains("\u{1B}") else { return print(frame: text, to: stream) }
    let redraws: Bool = profile.isOutputTerminal && !profile.isDumb && !profile.isAccessible
    let frames: [Substring] = text.split(
      separator: Shell.clearing, omittingEmptySubsequences: false)
    for (number, frame) in frames.enumerated() {
      if number > 0, redraws { Output.clearScreen() }
      print(frame: (number > 0 && !redraws ? "\n" : "") + frame, to: stream)
      if number > 0, number <= 20, redraws, holdsFrames { Output.holdFrame() }
    }
  }

  /// Prints one frame of output, and colors the lines that `◂` marks as changed.
  private mutating func print(frame: String, to stream: (StyledText) -> Void) {
    let shown: String = folded(frame)
    guard profile.hasColor, isTellingCauses || shown.contains(" ◂") else {
      return stream(StyledText(shown))
    }
    let lines: [Substring] = shown.split(separator: "\n", omittingEmptySubsequences: false)
    for (index, line) in lines.enumerated() {
      let isOrigin: Bool = isTellingCauses && line.hasPrefix("  $ ")
      let text: String = String(line) + (index < lines.count - 1 ? "\n" : "")
      for run in TintedText(text, line.contains(" ◂") ? .changed : nil).runs {
        stream(styled(run, in: isOrigin ? .command : .output))
      }
    }
  }
}
