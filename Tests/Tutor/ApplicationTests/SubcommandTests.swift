import Testing

@testable import Application

@Test func aMisspelledLessonIsComparedWithEverySubcommand() {
  let names = Kubestep.configuration.subcommands.compactMap { $0.configuration.commandName }
  #expect(CourseFiles.subcommandNames == names)
}
