#!/usr/bin/env python3
"""Grade the transcripts in a folder or a zip on a Dask cluster, and print the rows of `kubestep grade` as JSON lines.

This machine and the workers need kubestep installed, but no shared file system: the workers get the assignment, the
rosters, the lessons and the time zone. They replay the transcripts in batches, and one of them then grades the whole
class from the results. The exit status is 0 when every file got a row, whatever its verdict, and 2 otherwise.
"""

import argparse
import codecs
import os
import re
import shutil
import subprocess
import sys
import tempfile
from collections import deque
from collections.abc import Iterator
from itertools import islice
from pathlib import Path
from typing import NamedTuple

import yaml  # type: ignore[import-untyped]
from distributed import Client, Future

BATCHES_PER_THREAD = 2
MAX_COURSE_BYTES = 64 << 20
NORMAL_EXIT_CODES = (0, 1, 2, 4)
LOCAL_ZONE = Path("/etc/localtime")
ZONES = Path(os.environ.get("TZDIR", "/usr/share/zoneinfo"))
CLASS_ROSTER = "class-roster.csv"
CLASS_ZONE = "class-time-zone.txt"


class Setup(NamedTuple):
    """What a worker needs besides the transcripts. Paths are absolute paths on this machine."""

    kubestep: str
    files: dict[Path, bytes]
    options: dict[str, Path]
    time_zone: str | None
    # The folder in `files` that holds the named time zones.
    zones: Path | None


class Response(NamedTuple):
    lines: list[bytes]
    warnings: list[str]


def decode(data: bytes) -> str:
    """Decode a file as kubestep does."""
    if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)):
        return data.decode("utf-16", errors="replace")
    try:
        return data.decode("utf-8-sig")
    except UnicodeError:
        return data.decode("gb18030", errors="replace")


def named_folder(assignment: Path) -> Path | None:
    """Return the lesson, quiz or exam folder that an assignment names. kubestep reports an invalid file."""
    try:
        fields = yaml.load(decode(assignment.read_bytes()), yaml.BaseLoader)
        return Path(fields.get("lesson") or (fields.get("quiz") or fields["exam"])["folder"])
    except (yaml.YAMLError, AttributeError, KeyError, TypeError):
        return None


def course_paths(folder: Path) -> list[Path]:
    """List a zip, a folder or the course that it is in, without hidden folders, submissions and links that lead out."""
    if archives := [path for path in [folder, *folder.parents] if path.is_file()]:
        return archives
    if not folder.is_dir():
        return []
    root = folder.parent if (folder.parent / "course.yaml").is_file() else folder
    return [
        path
        for path in root.rglob("*")
        if path.is_file()
        and path.suffix.lower() not in (".cast", ".zip")
        and not any(part.startswith(".") for part in path.relative_to(root).parts[:-1])
        and path.resolve().is_relative_to(root.resolve())
    ]


def read_course(folder: Path) -> dict[Path, bytes]:
    paths = course_paths(folder)
    if sum(path.stat().st_size for path in paths) > MAX_COURSE_BYTES:
        raise RuntimeError(f"{folder} is larger than {MAX_COURSE_BYTES >> 20} MiB")
    return {path: path.read_bytes() for path in paths}


def read_files(*paths: Path) -> dict[Path, bytes]:
    return {path: path.read_bytes() for path in paths if path.is_file()}


def make_setup(kubestep: str, assignment: Path | None, roster: Path | None, lessons: Path | None) -> Setup:
    files = read_files(LOCAL_ZONE)
    options: dict[str, Path] = {}
    time_zone = os.environ.get("TZ")
    zone_names = [(time_zone or "").removeprefix(":")]
    if assignment:
        assignment = options["--assignment"] = Path(os.path.abspath(assignment))
        files[assignment] = assignment.read_bytes()
        files |= read_files(assignment.with_name(CLASS_ROSTER), assignment.with_name(CLASS_ZONE))
        zone_names.append(decode(files.get(assignment.with_name(CLASS_ZONE), b"")).strip())
        if name := named_folder(assignment):
            folder = Path(os.path.abspath(assignment.parent / name))
            course = read_course(folder)
            files |= course
            if course and name.is_absolute():
                options["--lessons"] = folder
    if roster:
        options["--roster"] = Path(os.path.abspath(roster))
        files[options["--roster"]] = roster.read_bytes()
    if lessons:
        options["--lessons"] = Path(os.path.abspath(lessons))
        if not (course := read_course(options["--lessons"])):
            raise RuntimeError(f"{lessons}: no such folder")
        files |= course
    # A worker may have no time zone database, or an older one.
    zones = read_files(*(ZONES / name for name in zone_names if re.fullmatch(r"[\w+-][\w/+-]*", name)))
    return Setup(kubestep, files | zones, options, time_zone, ZONES if zones else None)


def run_kubestep(requests: list[bytes], setup: Setup) -> Response:
    """Run `grade --stream` on a worker, in a copy of the class's files."""
    command = [setup.kubestep, "grade", "--stream", "--jobs", "1"]
    with tempfile.TemporaryDirectory() as folder:
        for path, data in setup.files.items():
            copy = Path(folder, *path.parts[1:])
            copy.parent.mkdir(parents=True, exist_ok=True)
            copy.write_bytes(data)
        for option, path in setup.options.items():
            command += [option, f"{folder}{path}"]
        # A deadline without a UTC offset must not depend on the worker's time zone.
        environment = os.environ | {"TZ": f":{folder}{LOCAL_ZONE}" if setup.time_zone is None else setup.time_zone}
        if setup.zones:
            environment["TZDIR"] = f"{folder}{setup.zones}"
        stdin = b"\n".join(requests)
        result = subprocess.run(command, input=stdin, capture_output=True, check=False, env=environment)
    messages = result.stderr.decode(errors="replace").replace(folder, "")
    lines = result.stdout.splitlines()
    if result.returncode not in NORMAL_EXIT_CODES or len(lines) < len(requests):
        raise RuntimeError(f"kubestep exited with status {result.returncode}: {messages}")
    return Response(lines, messages.splitlines())


def replay(client: Client, listing: Iterator[bytes], setup: Setup, size: int) -> Iterator[Response]:
    """Yield the replays in order, with a bounded number of batches in flight."""
    pending: deque[Future] = deque()
    while requests := list(islice(listing, size)):
        pending.append(client.submit(run_kubestep, requests, setup, pure=False))
        if len(pending) >= BATCHES_PER_THREAD * sum(client.nthreads().values()):
            yield pending.popleft().result()
    while pending:
        yield pending.popleft().result()


def grade(client: Client, listing: Iterator[bytes], setup: Setup, size: int) -> Response:
    """Return a row for each file and each missing student, and each warning once."""
    batches = list(replay(client, listing, setup, size))
    if not batches:
        raise RuntimeError("no transcripts found")
    replays = [line for batch in batches for line in batch.lines]
    # A grade depends on the student's other attempts and on classmates' work, so one task gets all replays.
    graded: Response = client.submit(run_kubestep, replays, setup, pure=False).result()
    warnings = [warning for response in [*batches, graded] for warning in response.warnings]
    return Response(graded.lines, list(dict.fromkeys(warnings)))


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scheduler", help="address of the Dask scheduler, such as tcp://127.0.0.1:8786")
    parser.add_argument("folder", type=Path, help="folder or zip of transcripts")
    parser.add_argument("--assignment", type=Path, help="assignment file, which is sent to the workers")
    parser.add_argument("--roster", type=Path, help="class roster, which is sent to the workers")
    parser.add_argument("--lessons", type=Path, help="course or lesson folder or zip, which is sent to the workers")
    parser.add_argument("--kubestep", default="kubestep", help="path of the binary on the workers, and here if found")
    parser.add_argument("--batch-size", type=int, default=16, help="transcripts per task (default: %(default)s)")
    args = parser.parse_args()
    if args.batch_size < 1:
        parser.error("--batch-size must be at least 1")
    try:
        setup = make_setup(args.kubestep, args.assignment, args.roster, args.lessons)
        command = [shutil.which(args.kubestep) or "kubestep", "grade", "--list", "--", args.folder]
        with Client(args.scheduler) as client, subprocess.Popen(command, stdout=subprocess.PIPE) as lister:
            graded = grade(client, iter(lister.stdout or []), setup, args.batch_size)
        sys.stderr.writelines(warning + "\n" for warning in graded.warnings)
        sys.stdout.buffer.writelines(row + b"\n" for row in graded.lines)
        if lister.returncode != 0:
            raise RuntimeError("not every file was graded")
    except (OSError, RuntimeError) as error:
        parser.exit(2, f"{parser.prog}: {error}\n")


if __name__ == "__main__":
    main()
