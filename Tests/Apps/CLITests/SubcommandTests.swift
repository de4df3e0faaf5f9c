import CLI
import Testing

@testable import DiskReading

@Test func aMisspelledLessonIsComparedWithEverySubcommand() {
  let shown = Kubestep.configuration.subcommands.filter { $0.configuration.shouldDisplay }
  let names = shown.compactMap { $0.configuration.commandName }
  #expect(CourseFiles.subcommandNames == names)
}
