import Files
import Machines
import Resources
import Servers
import Simulation
import Store

/// A program's request to the world, like a system call.
package enum Syscall: Sendable {
  case request(Request)
  /// The next event of a watch; `until` is when waiting ends.
  case nextEvent(WatchID, until: Instant?, WatchPurpose)
  /// Lets time pass, idle or computing.
  case sleep(Milliseconds, isWork: Bool)
  /// A file outside of the world, relative to where the session was started; a path that ends in `/` is a folder,
  /// whose text is its names, one a line, those of folders with a `/`.
  case diskFile(String)
  /// Several such files, answered together.
  case diskFiles([String], DiskWalk?)
  /// A text for the learner's own editor.
  case edit(Edit)
  /// A line that is typed for the program.
  case input(prompt: String)
  /// News of a container's program: output beyond so many pieces, its end, and where asked for that it reads a line.
  case attach(Int, seen: Int, forInput: Bool)
  /// A line for a program that reads one, or the end of its input.
  case feed(Int, String?)
  /// Starts another program beside this one.
  indirect case spawn(line: String, ProcessContext, ShellSession)
  /// The end of another program, or a signal that this one traps.
  case end(of: Int)
  /// A signal to another program, by name (`TERM`).
  case signal(Int, String)
  /// Starts a program of a machine beside this one: ping, ip.
  case startTool([String], input: String, ProcessContext.Place, account: FileUser?)
  /// Starts or stops a service of a machine.
  case unit(String, host: String, running: Bool)
  /// A signal to whatever has a number at a place.
  case signalNumber(Int, ProcessContext.Place, String)
  /// Ends a container, as a runtime's client may.
  case stopContainer(ProcessContext.Place)
  /// Removes every sandbox that a machine's kubelet has had made, with its containers.
  case clearRuntime(host: String)
  /// Creates, stops or removes a cluster's machines.
  case install(InstallationChange)
  /// The program uses so much memory, and so many thousandths of a processor, from now on.
  case use(memory: Int64, cpu: Int64)
  /// Waits for a write to a file; waits for ever when the file's location is unknown.
  case fileChange(FileLocation?)
  /// Starts a server in a container; answered when it ends, or goes into the background.
  case serve([String], ProcessContext.Place, ShellSession, isRedirected: Bool)
  /// The output of a machine's program after the first `seen` bytes, or its exit.
  case toolOutput(Int, seen: Int)
  /// The store itself, past the API server.
  case store(StoreQuery)
  /// Opens a port behind which the API server answers.
  case open(APIListener)
  /// Waits until the program is killed.
  case stay
  /// A request to a machine's Docker engine.
  indirect case docker(DockerRequest, host: String)

  var isWait: Bool { if case .end = self { true } else { false } }

  /// True for a wait for a watch event that ends at a set time.
  var hasTimeout: Bool { if case .nextEvent(_, .some, _) = self { true } else { false } }

  /// True when the user's computer or keyboard responds, rather than the world.
  var isExternal: Bool {
    switch self {
    case .diskFile, .diskFiles, .edit, .input: true
    default: false
    }
  }
}

/// Why a program reads a watch.
package enum WatchPurpose: Sendable {
  /// The program exits when a condition holds, as `kubectl delete` does.
  case condition
  /// It prints each change until Ctrl-C.
  case changes
  /// It follows a container's log.
  case log
}

/// The world's answer to a call.
package enum SyscallResult: Sendable {
  case response(Response)
  case event(WatchEvent)
  case timeout
  case slept
  /// A file's text; nil where there is none, with the reason that the system gave.
  case file(String?, problem: String)
  case deferredFile(DeferredFile)
  /// One `file` for each path of `diskFiles`.
  case batch([SyscallResult])
  /// The text as the learner left it; nil where there is no editor, with what went wrong with one that there is.
  case edited(String?, problem: String)
  /// The line without its end; nil at the end of input.
  case input(String?)
  case attached(AttachedNews)
  /// Values that were read from the world at the time of the call.
  case instant(Instant)
  case text(String?)
  case flag(Bool)
  case number(Int)
  case pieces([Process.Piece]?)
  case names([String]?)
  case files(FileAnswer)
  /// Another program's end with what it printed.
  case ended(Int32, output: String, error: String, failure: FailedCall? = nil)
  case interrupted
  /// Ctrl-C has ended the whole line of an interactive shell.
  case cancelled
  /// A signal has ended the command that made the call, with this exit code.
  case stopped(Int32)
  /// The container that the program had entered is gone.
  case lost(ProcessContext.Place)
  /// The shell and the container that a program finds at a place that it enters.
  case session(ShellSession, Shared<RuntimeContainer>?)
  case table([ProcessEntry])
  case units([MachineUnit])
  case installation(Shared<Installation>)
  case runtime(RuntimeListing)
  case numbers([Int64])
  /// The new output of a machine's program, and its exit status when it is over.
  case toolOutput([ToolPiece], Int32?)
  case store(StoreReply)
  indirect case docker(DockerResponse)
  /// Files that a container has changed over its image.
  case tree(FileTree)
  case part(FinishedPart)
  indirect case iteration(SavedIteration)
  case connection(ConnectionFailure?, milliseconds: Int64)
}

/// News for a program that is attached to a container's.
package struct AttachedNews: Sendable {
  package let pieces: [Process.Piece]
  /// The prompt of the container's program; nil when it is not waiting for a line.
  package let prompt: String?
  package let isOver: Bool
}

/// A piece of a machine's program's output.
package struct ToolPiece: Hashable, Sendable {
  package let isError: Bool
  package let text: String
  /// The file that it is written to; nil for the screen.
  package let file: String?
}
