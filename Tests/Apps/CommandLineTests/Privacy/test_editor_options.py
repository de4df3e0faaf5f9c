"""Only allowed options of the simulated ~/.vimrc and ~/.nanorc reach the editor, which is a mock here."""

from pathlib import Path

import pytest
from support import terminal


@pytest.mark.parametrize(
    ("name", "lines", "command", "arguments", "note"),
    [
        (".vimrc", ['set ts=4 et " spaces', "se ts=2 | set nonu"], "vi a", "-c|set expandtab tabstop=2 nonumber|", ""),
        (".vimrc", ["au FileType yaml setl ai", "au FileType go set et"], "vi a.yml", "-c|set autoindent|", ""),
        (".vimrc", ["set sw=2"], "kubectl edit ns default", "-c|set shiftwidth=2|", ""),
        (".vimrc", ["syntax on", "set mouse=a ts=2x sw=99 sts=2"], "vim a.txt", "-c|set softtabstop=2|", "syntax on"),
        (".vimrc", ["source other.vim"], "vim a.txt", "", "source other.vim"),
        (".nanorc", ["set tabsize 2", "set tabstospaces"], "nano a.txt", "-T2|-E|", ""),
    ],
)
def test_options_reach_the_editor(monkeypatch, name, lines, command, arguments, note):
    Path("bin").mkdir()
    for editor in ("vim", "nano"):
        mock = Path("bin", editor)
        mock.write_text('#!/bin/sh\nprintf begin:\nwhile [ $# -gt 1 ]; do printf "%s|" "$1"; shift; done\necho :end\n')
        mock.chmod(0o755)
    Path("bin/vi").symlink_to("vim")
    monkeypatch.setenv("PATH", str(Path("bin").absolute()))
    for variable in ("EDITOR", "VISUAL", "KUBE_EDITOR"):
        monkeypatch.delenv(variable, raising=False)
    child = terminal("sandbox", "--world", "single")
    child.expect("kubestep> ")
    child.sendline("".join(f"echo '{line}' >> ~/{name}; " for line in lines) + command)
    child.expect_exact(f"begin:{arguments}:end")
    if note:
        child.expect_exact(f"~/{name}: {note}")
    child.close()
