"""Builds whose context is on the real disk."""

import json
import tarfile
from pathlib import Path

import pytest
from support import run, write


def last_row(*lines, options=()):
    words = [word for line in lines for word in ("-c", line)]
    return json.loads(run("sandbox", "--json", *options, *words).stdout.splitlines()[-1])


@pytest.mark.parametrize(("mode", "options"), [("w", {}), ("w:gz", {}), ("w:gz", {"compresslevel": 0})])
def test_add_unpacks_a_real_archive(mode, options):
    text = "".join(f"{number} squared is {number**2}\n" for number in range(300))
    write("site/squares", text)
    Path("site/binary").write_bytes(bytes(range(256)))
    Path("site/binary").chmod(0o750)
    with tarfile.open("site.archive", mode, **options) as archive:
        archive.add("site")
    write("Dockerfile", "FROM alpine:3.20\nADD site.archive /srv\nCMD cd /srv/site; stat -c %a binary; cat squares\n")
    assert last_row("docker run --rm $(docker build -q .)")["out"] == "750\n" + text


def test_add_reports_other_compression():
    write("Dockerfile", "FROM alpine:3.20\nADD site.tar.xz /srv\n")
    with tarfile.open("site.tar.xz", "w:xz") as archive:
        archive.add("Dockerfile")
    row = last_row("docker build .")
    assert row["exit"] == 1
    assert "ADD site.tar.xz" in row["notes"][0]


def test_a_replay_has_the_modes_of_files():
    write("start", "x")
    Path("start").chmod(0o751)
    write("Dockerfile", "FROM alpine:3.20\nCOPY start /\nCMD stat -c mode=%a /start\n")
    row = last_row("docker run --rm $(docker build -q .)", options=("--record", "build.cast"))
    assert row["out"] == "mode=751\n"
    Path("start").unlink()
    assert "mode=751" in run("play", "build.cast", "--at", "1", lines=["docker run $(docker images -q)"]).stdout
