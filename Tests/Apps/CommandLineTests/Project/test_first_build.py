"""`make run` in a checkout whose compiler is a script."""

import os
import shutil
import subprocess
from pathlib import Path

import pexpect
import pytest
from support import ROOT, write

COMPILER = """
if [ "$1" = --version ]; then echo "$VERSION"; exit; fi
echo compiler output "$@"
sleep 1
mkdir -p "$3/release" && cp program "$3/release/kubestep"
"""


@pytest.fixture(autouse=True)
def checkout(monkeypatch):
    shutil.copytree(ROOT / "scripts", "scripts")
    shutil.copy(ROOT / "Makefile", ".")
    scripts = {"bin/swift": COMPILER, "program": 'echo "started $*"; exit ${CODE:-0}'}
    for name in (*scripts, "scripts/needs", "Sources/a", "Package.swift"):
        Path(write(name, "#!/bin/sh\n" + scripts.get(name, ""))).chmod(0o755)
    monkeypatch.setenv("PATH", f"{Path.cwd()}/bin:{os.environ['PATH']}")
    monkeypatch.setenv("VERSION", "Swift version 6.10.1 (release)")
    monkeypatch.setenv("CONFIGURATION", "auto")
    monkeypatch.setenv("MAKEFLAGS", "")


def make(*words):
    return subprocess.run(["make", "run", *words], input="", capture_output=True, text=True, check=False)


@pytest.mark.parametrize(("version", "found"), [("", "no working swift"), ("Swift version 5.10", "Swift 5.10")])
def test_a_missing_or_old_toolchain(version, found):
    result = make(f"VERSION={version}")
    assert result.returncode != 0 and f"needs Swift 6.3 or later, but your PATH has {found}." in result.stderr


def test_only_an_unfinished_lesson_is_no_error():
    assert [make(f"CODE={code}").returncode for code in (0, 1, 3)] == [0, 0, 2]
    result = make("CODE=1", "ARGS=learn selectors")
    assert result.returncode == 0 and "started learn selectors" in result.stdout
    result = make("CODE=1", "ARGS=grade a.cast")
    assert result.returncode == 2 and "started grade a.cast" in result.stdout


@pytest.mark.slow
def test_a_terminal_shows_the_log_only_after_a_failure():
    screen = pexpect.run("make run").decode()
    assert "Modules compiled" in screen and "started" in screen and "compiler output" not in screen
    shutil.rmtree(".build")
    Path("program").unlink()
    screen, status = pexpect.run("make run", withexitstatus=True)
    assert status == 2 and b"compiler output" in screen


def test_macos_is_sent_to_docker_before_anything_else():
    Path(write("bin/uname", "#!/bin/sh\necho Darwin")).chmod(0o755)
    result = make("VERSION=")
    commands = [line.strip() for line in result.stderr.splitlines() if line.startswith("  docker")]
    assert result.returncode != 0 and "Swift" not in result.stderr
    assert len(commands) == 2 and all(command in (ROOT / "README.md").read_text() for command in commands)


@pytest.mark.parametrize(
    ("target", "calls"), [("run", ["build"]), ("build", ["build"]), ("test-swift", ["build", "test"])]
)
def test_no_job_depends_on_the_default_build_system(target, calls):
    result = subprocess.run(["make", target], input="", capture_output=True, text=True, check=True)
    lines = [line for line in (result.stderr + result.stdout).splitlines() if line.startswith("compiler output")]
    assert [line.split()[2] for line in lines if "--build-system native" in line] == calls
