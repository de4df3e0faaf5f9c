import Files

package typealias FilePath = Files.FilePath
package typealias FileProblem = Files.FileProblem
package typealias FileNode = Files.FileNode
