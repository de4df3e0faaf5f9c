import CLI
import DevTools

Main.run(DevCommands.handles(CommandLine.arguments.dropFirst()) ? DevCommands.self : Kubestep.self)
