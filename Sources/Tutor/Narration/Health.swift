/// How well something works, which decides its color.
package enum Health: String, Sendable { case ok, pending, down }
