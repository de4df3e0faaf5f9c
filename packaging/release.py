"""What all package formats share. Equal inputs give equal bytes."""

import gzip
import io
import os
import subprocess
import tarfile
from dataclasses import dataclass
from pathlib import Path

MACHINE = os.uname().machine
ARCHITECTURE = {"x86_64": "amd64", "aarch64": "arm64"}[MACHINE]
EPOCH = 1_767_225_600  # 2026-01-01, the date of every file
SUMMARY = "A terminal tutor for Docker and Kubernetes, with a simulated cluster that you can pause and inspect"
NOTICES = "share/doc/kubestep/copyright"

# Contents, or a file to copy, by path in the package.
Files = dict[str, Path | bytes]


@dataclass(frozen=True)
class Release:
    version: str
    glibc: str
    prefix: Path
    link_inputs: list[Path]
    checkouts: Path

    def portable_files(self, destination: str) -> Files:
        """The installed tree for a folder of its own, where the lessons are at the top."""
        return {
            f"{destination}/{path.removeprefix('share/kubestep/')}": source
            for path, source in files_in(self.prefix).items()
        }


def output(*command: str | Path) -> str:
    return subprocess.check_output(command, text=True, env=os.environ | {"LC_ALL": "C"}).strip()


def files_in(folder: Path, destination: str = "") -> Files:
    return {str(destination / path.relative_to(folder)): path for path in sorted(folder.rglob("*")) if path.is_file()}


def contents(source: Path | bytes) -> bytes:
    return source if isinstance(source, bytes) else source.read_bytes()


def mode(source: Path | bytes) -> int:
    return 0o755 if isinstance(source, Path) and source.stat().st_mode & 0o100 else 0o644


def tar(files: Files, folder_modes: dict[str, int] | None = None, prefix: str = "") -> bytes:
    folders = {str(parent): 0o755 for path in files for parent in Path(path).parents[:-1]} | (folder_modes or {})
    result = io.BytesIO()
    with tarfile.open(fileobj=result, mode="w", format=tarfile.GNU_FORMAT) as archive:
        for path in sorted([*folders, *files]):
            entry = tarfile.TarInfo(prefix + path)
            entry.mtime = EPOCH
            if path in folders:
                entry.type, entry.mode = tarfile.DIRTYPE, folders[path]
                archive.addfile(entry)
            else:
                data = contents(files[path])
                entry.size, entry.mode = len(data), mode(files[path])
                archive.addfile(entry, io.BytesIO(data))
    return result.getvalue()


def compress(data: bytes) -> bytes:
    return gzip.compress(data, 6, mtime=0)
