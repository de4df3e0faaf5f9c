import CLI

Main.run(Kubestep.self)
