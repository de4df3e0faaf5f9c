// The `--help` pages, in English and Chinese, of the simulated clients other than kubectl.
//
// The text is in `Data`, in the format that `HelpEntry` describes. `HelpPage` combines it with the
// flags that a command declares in code. Tab completion reads the same pages.
