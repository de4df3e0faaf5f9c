"""Prints the cost of grading: bench_grading.py KUBESTEP [BASELINE] times the two programs in turns."""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from cast import Cast

RELEASED = Path(__file__).resolve().parents[1] / "Tests/Tutor/CommandLineTests/Releases/0.4.0/hand-ins"
ROUNDS = 5


def cpu_seconds(command: list[str]) -> float:
    """The CPU time of a command and its workers."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status:
        sys.exit(f"failed: {' '.join(command)}")
    return usage.ru_utime + usage.ru_stime


def replay_times(programs: list[str]) -> None:
    files = sorted(str(path) for path in RELEASED.glob("*.*.cast"))
    for label, paths in [*((Path(file).name, [file]) for file in files), ("all seven, per transcript", files)]:
        rounds = [
            [cpu_seconds([program, "grade", "--jobs", "1", *paths]) / len(paths) for program in programs]
            for _ in range(ROUNDS)
        ]
        new, *old = (statistics.median(column) for column in zip(*rounds, strict=True))
        comparison = f", baseline {old[0] * 1000:.0f} ms, {old[0] / new:.1f}x faster" if old else ""
        print(f"grade {label}: {new * 1000:.0f} ms of CPU, median of {ROUNDS}{comparison}", flush=True)


def peak_mebibytes(command: list[str]) -> tuple[float, float]:
    """The peak resident memory of a command, and of its largest worker."""
    peaks: dict[str, float] = {}
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        main = str(process.pid)
        while process.poll() is None:
            try:
                for pid in [main, *Path(f"/proc/{main}/task/{main}/children").read_text().split()]:
                    peaks[pid] = int(Path(f"/proc/{pid}/status").read_text().split("VmHWM:")[1].split()[0]) / 1024
            except (OSError, IndexError):
                pass  # The process has just exited.
            time.sleep(0.01)
    return peaks.pop(main), max(peaks.values(), default=0)


def memory(kubestep: str) -> None:
    with tempfile.TemporaryDirectory() as folder:
        first = Path(folder, "0.cast")
        command = [kubestep, "learn", "selectors", "--record", str(first)]
        subprocess.run(command, input=b"\n3\n", stdout=subprocess.DEVNULL, check=False)
        cast = Cast(first.read_text(encoding="utf-8"))
        for count in (100, 10_000):
            for number in range(count):
                cast.start.update(learner=f"s{number}", seed=str(number))
                Path(folder, f"{number}.cast").write_text(cast.sealed(), encoding="utf-8")
            began = time.monotonic()
            main, worker = peak_mebibytes([kubestep, "grade", "--format", "json", folder])
            seconds = time.monotonic() - began
            print(f"grade {count} short transcripts: {seconds:.1f} s, {main:.0f} MiB, {worker:.0f} MiB per worker")


if __name__ == "__main__":
    replay_times(sys.argv[1:3])
    memory(sys.argv[1])
