"""The dev container and the container image keep progress at one place in their volume."""

import json
import re
import shutil
import subprocess
from pathlib import Path

from support import RELEASES, ROOT, grade, run, write

STATE = Path("volume/.local/state")


def move_progress():
    subprocess.run([ROOT / ".devcontainer/move-progress", "volume"], check=True)


def test_both_use_the_same_folder():
    settings = json.loads((ROOT / ".devcontainer/devcontainer.json").read_text())
    [mount] = settings["mounts"]
    [(volume, home)] = re.findall(r"docker run .*-v (\w+):(\S+)", (ROOT / "README.md").read_text())
    assert volume == mount["source"] and f"HOME={home} " in (ROOT / "packaging/Dockerfile").read_text()
    assert settings["containerEnv"]["XDG_STATE_HOME"] == mount["target"] + "/.local/state"
    assert settings["postStartCommand"].split() == [".devcontainer/move-progress", mount["target"]]


def test_saved_progress_is_found(monkeypatch):
    shutil.copytree(RELEASES / "0.10.0/state/kubestep", "volume")
    monkeypatch.setenv("XDG_STATE_HOME", str(STATE.resolve()))
    assert run("grade", "selectors").returncode == 2
    move_progress()
    assert grade("selectors")[0]["status"] == "verified"


def test_nothing_is_overwritten():
    names = ["exam.1.cast", "exam.1.cast.abandoned", "exam.2.1.cast", "review.json"]
    for name in names:
        write(f"volume/progress/ann/{name}", "dev")
    for name in "exam.1.cast", "exam.9.cast", "review.json":
        write(STATE / "kubestep/progress/ann" / name, "image")
    write("volume/learn.history", "b\n")
    write(STATE / "kubestep/learn.history", "a\n")
    for _ in range(2):
        move_progress()
        files = {path.name: path.read_text() for path in Path("volume").rglob("*") if path.is_file()}
        assert sorted(files.pop(name) for name in list(files) if name.startswith("review.json")) == ["dev", "image"]
        assert files == {
            "exam.1.cast": "image",
            "exam.9.cast": "image",
            "exam.10.cast": "dev",
            "exam.10.cast.abandoned": "dev",
            "exam.11.1.cast": "dev",
            "learn.history": "a\nb\n",
        }
