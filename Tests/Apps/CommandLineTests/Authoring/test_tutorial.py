"""The tutorial's files and commands, run in an empty folder, print what the page shows."""

import os
import re
import subprocess
from pathlib import Path

from support import KUBESTEP, ROOT, write

BLOCK = re.compile(r"(?ms)(?:Save this as `([^`]+)`:\n\n)?^```(\w+)\n(.*?)^```$")


def test_the_tutorial(monkeypatch):
    monkeypatch.delenv("KUBESTEP_LESSONS")
    monkeypatch.setenv("PATH", f"{Path(KUBESTEP).parent}{os.pathsep}{os.environ['PATH']}")
    commands = []
    for path, language, body in BLOCK.findall((ROOT / "docs/authoring.md").read_text()):
        assert bool(path) != (language == "console"), body
        if path:
            write(path, body)
            continue
        for command, shown in re.findall(r"(?m)^\$ (.+)\n((?:(?!\$ ).*\n)*)", body):
            result = subprocess.run(command, shell=True, input="", capture_output=True, text=True, check=False)
            pattern = re.escape(shown)
            pattern = re.sub(r"(?m)^…\\\n", "(?s:.*)", pattern).replace("…", ".*")  # Omitted lines, or the rest of one.
            assert re.fullmatch(pattern, result.stdout), f"{command}\n{result.stdout}{result.stderr}"
            assert result.returncode in (0, 1), result.stderr
            commands.append(command)
    assert "kubestep grade" in commands[-1]
