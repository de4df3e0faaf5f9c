import Console
import Simulation

/// A question or task can be on the screen while its cluster is still starting.
package typealias DeferredConsole = Deferred<Console>
