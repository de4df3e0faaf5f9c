#!/usr/bin/env python3
"""Grade the .cast files under a folder on a Dask cluster and print one JSON line each, in path order.

Workers need kubestep installed, but no shared file system. The exit status is 0 when every file got a row,
whatever its verdict, and 2 otherwise.
"""

import argparse
import codecs
import json
import subprocess
import sys
import tempfile
from collections import deque
from collections.abc import Iterator
from pathlib import Path

from distributed import Client, Future

BATCHES_PER_THREAD = 2
MAX_TRANSCRIPT_BYTES = 64 << 20
NORMAL_EXIT_CODES = (0, 1, 2, 4)


def find_transcripts(folder: Path) -> Iterator[Path]:
    for path in sorted(folder.rglob("*")):
        if path.is_file() and path.suffix.lower() == ".cast" and not path.name.startswith("._"):
            yield path
        elif not path.is_dir():
            print(f"skipped {path}: not a .cast transcript", file=sys.stderr)


def make_request(path: Path, folder: Path) -> str:
    """Return a line for `grade --stream`. A file that cannot be read is sent empty, so that it still gets a row."""
    try:
        if path.stat().st_size > MAX_TRANSCRIPT_BYTES:
            raise OSError(f"larger than {MAX_TRANSCRIPT_BYTES >> 20} MiB")
        data = path.read_bytes()
    except OSError as error:
        print(f"cannot read {path}: {error}", file=sys.stderr)
        data = b""
    encoding = "utf-16" if data.startswith((codecs.BOM_UTF16_LE, codecs.BOM_UTF16_BE)) else "utf-8-sig"
    name = bytes(path.relative_to(folder)).decode(errors="backslashreplace")
    return json.dumps({"id": name, "transcript": data.decode(encoding, errors="replace")}) + "\n"


def grade_batch(requests: list[str], kubestep: str, assignment: bytes | None) -> bytes:
    """Grade a batch on a worker and return its JSON lines."""
    command = [kubestep, "grade", "--stream", "--jobs", "1"]
    with tempfile.TemporaryDirectory() as folder:
        if assignment is not None:
            path = Path(folder, "assignment.yaml")
            path.write_bytes(assignment)
            command += ["--assignment", str(path)]
        result = subprocess.run(command, input="".join(requests).encode(), capture_output=True, check=False)
    if result.returncode not in NORMAL_EXIT_CODES or result.stdout.count(b"\n") != len(requests):
        raise RuntimeError(f"kubestep exited with status {result.returncode}: {result.stderr.decode(errors='replace')}")
    return result.stdout


def grade_folder(client: Client, folder: Path, kubestep: str, assignment: bytes | None, size: int) -> Iterator[bytes]:
    """Yield the results in order, with a bounded number of batches in flight."""
    paths = list(find_transcripts(folder))
    if not paths:
        raise RuntimeError(f"no .cast files in {folder}")
    pending: deque[Future] = deque()
    for start in range(0, len(paths), size):
        requests = [make_request(path, folder) for path in paths[start : start + size]]
        pending.append(client.submit(grade_batch, requests, kubestep, assignment, pure=False))
        if len(pending) >= BATCHES_PER_THREAD * sum(client.nthreads().values()):
            yield pending.popleft().result()
    while pending:
        yield pending.popleft().result()


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("scheduler", help="address of the Dask scheduler, such as tcp://127.0.0.1:8786")
    parser.add_argument("folder", type=Path, help="folder of transcripts")
    parser.add_argument("--assignment", type=Path, help="assignment file, which is sent to the workers")
    parser.add_argument("--kubestep", default="kubestep", help="path of the binary on the workers")
    parser.add_argument("--batch-size", type=int, default=16, help="transcripts per task (default: %(default)s)")
    args = parser.parse_args()
    if args.batch_size < 1:
        parser.error("--batch-size must be at least 1")
    try:
        assignment = args.assignment.read_bytes() if args.assignment else None
        with Client(args.scheduler) as client:
            for rows in grade_folder(client, args.folder, args.kubestep, assignment, args.batch_size):
                sys.stdout.buffer.write(rows)
                sys.stdout.buffer.flush()
    except (OSError, RuntimeError) as error:
        parser.exit(2, f"{parser.prog}: {error}\n")


if __name__ == "__main__":
    main()
