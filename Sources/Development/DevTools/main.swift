import CLI

Main.run(DevCommands.self)
