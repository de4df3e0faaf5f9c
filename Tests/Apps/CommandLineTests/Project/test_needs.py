"""scripts/needs on a machine whose package tools only print their arguments."""

import os
import shutil
import subprocess
from pathlib import Path

import pexpect
import pytest
from support import ROOT, write

PROGRAMS = {
    "id": 'echo "${USER_ID:-1000}"',
    "sudo": 'echo "sudo ran $*"',
    "apt-get": 'echo "apt-get ran $*"',
    "dpkg-query": 'case $3 in tmux) echo installed ;; strace) echo config-files ;; *) exit 1 ;; esac',
    "cc": "grep -q yaml.h",
    "tmux": "",
}


@pytest.fixture(autouse=True)
def machine():
    for name, text in PROGRAMS.items():
        Path(write(f"bin/{name}", f"#!/bin/sh\n{text}\n")).chmod(0o755)
    for name in ("env", "flock", "grep"):
        os.symlink(shutil.which(name), f"bin/{name}")
    write("needs", (ROOT / "scripts/needs").read_text().replace("/etc/os-release", "os-release"))
    write("os-release", "ID=debian\n")


def needs(*packages, **variables):
    environment = {"PATH": f"{Path.cwd()}/bin", **variables}
    return subprocess.run(["/bin/sh", "needs", *packages], env=environment, capture_output=True, text=True, check=False)


@pytest.mark.parametrize("release", ["ID=debian", "ID=ubuntu", 'ID=linuxmint\nID_LIKE="ubuntu debian"'])
def test_missing_and_removed_packages_are_named_before_sudo_runs(release):
    write("os-release", release)
    notice, update, install = needs("tmux", "strace", "esbuild").stderr.splitlines()
    assert notice.endswith("sudo apt-get install strace esbuild")
    assert update.startswith("sudo ran apt-get update") and install.endswith(" strace esbuild")


def test_the_terminal_gets_the_notice_while_the_output_is_redirected():
    screen = pexpect.run("/bin/sh -c '/bin/sh needs esbuild 2>log'", env={"PATH": f"{Path.cwd()}/bin"})
    assert b"sudo apt-get install esbuild" in screen


def test_nothing_runs_if_nothing_is_missing():
    result = needs("tmux")
    assert (result.returncode, result.stderr) == (0, "")


def test_only_root_installs_without_sudo():
    os.remove("bin/sudo")
    result = needs("--no-install-recommends", "esbuild")
    assert result.returncode == 1 and "apt-get ran" not in result.stderr
    assert "apt-get update && apt-get install --no-install-recommends esbuild" in result.stderr
    result = needs("esbuild", USER_ID="0")
    assert result.returncode == 0 and "apt-get ran update" in result.stderr


def test_another_distribution_is_searched_for_the_files():
    write("os-release", "ID=fedora\n")
    assert needs("libyaml-dev", "tmux", "fonts-dejavu-core").returncode == 0
    result = needs("libyaml-dev", "libedit-dev", "tmux", "esbuild")
    assert result.returncode == 1
    assert result.stderr.splitlines()[1:] == [
        "  header histedit.h (in Debian's libedit-dev)",
        "  program esbuild (in Debian's esbuild)",
    ]
