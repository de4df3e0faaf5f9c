import Console
import Simulation

/// A console that is built on first use, so that a question or task can be shown before its cluster
/// has started.
package typealias DeferredConsole = Deferred<Console>
