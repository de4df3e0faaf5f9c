"""Relinks the objects of a release build into a binary that needs only glibc."""

import json
import re
import subprocess
import sys
from pathlib import Path

from release import output

# libbsd also gives libstdc++ its arc4random, which glibc has only since 2.36.
LIBRARIES = ["edit", "yaml", "archive", "event_extra", "event_core", "z", "tinfo", "bsd", "md", "stdc++"]
LIBRARIES += ["cmark-gfm-extensions", "cmark-gfm"]
# What libarchive's tar and zip code refers to.
LIBRARIES += ["nettle", "acl", "lzma", "zstd", "bz2"]


def link_command(build: Path) -> list[str]:
    """Only the native build system, which scripts/build pins, writes this manifest."""
    manifest = build / "release.yaml"
    match = re.search(r"^ +args: (\[.*/kubestep\.product/Objects\.LinkFileList.*\])$", manifest.read_text(), re.M)
    if not match:
        sys.exit(f"{manifest}: no command links kubestep; run `make build`")
    command: list[str] = json.loads(match[1])
    if "-static-stdlib" not in command:
        sys.exit("packages need `make build` with a toolchain that has the static Swift runtime")
    return command


def relink(build: Path, binary: Path) -> list[Path]:
    """Writes the binary and returns the archives and objects in it that come from outside the build folder."""
    # The linker searches this folder first, and finds no shared libraries there.
    archives = binary.parent / "archives"
    archives.mkdir()
    for name, source in ({name: name for name in LIBRARIES} | {"gcc_s": "gcc_eh"}).items():
        archive = Path(output("gcc", f"-print-file-name=lib{source}.a")).resolve(strict=True)
        (archives / f"lib{name}.a").symlink_to(archive)
    compiler, *arguments = link_command(build)
    arguments[arguments.index("-o") + 1] = str(binary)
    command = [compiler, f"-L{archives}", *arguments, *(f"-l{name}" for name in LIBRARIES), "-Xlinker", "--trace"]
    link = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    inputs = {Path(path).resolve() for path in re.findall(r"^(/.*?\.[ao])(?:\(.*\))?$", link.stdout, re.M)}
    if link.returncode or not inputs:
        sys.exit(f"{link.stdout}\nthe linker failed or listed no inputs")
    needed = re.findall(r"NEEDED +(?!lib[cm]\.so|ld-linux)(\S+)", output("objdump", "-p", binary))
    if needed:
        sys.exit(f"the binary needs {', '.join(needed)}; extend LIBRARIES in {__file__}")
    return sorted(path for path in inputs if not path.is_relative_to(build.resolve()))


def minimum_glibc(binary: Path) -> str:
    headers = output("objdump", "-p", binary).replace("GLIBC_ABI_DT_RELR", "GLIBC_2.36")
    major, minor = max((int(major), int(minor)) for major, minor in re.findall(r"GLIBC_(\d+)\.(\d+)", headers))
    return f"{major}.{minor}"
