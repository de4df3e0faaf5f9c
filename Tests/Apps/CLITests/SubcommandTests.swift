import CLI
import Testing

@testable import DiskReading

@Test func aMisspelledLessonIsComparedWithEverySubcommand() {
  let names = Kubestep.configuration.subcommands.compactMap { $0.configuration.commandName }
  #expect(CourseFiles.subcommandNames == names)
}
