"""Prints the cost of grading: bench_grading.py KUBESTEP [BASELINE] times the two programs in turns."""

import os
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from cast import Cast

ROUNDS = 3


def cpu_seconds(command: list[str]) -> float:
    """The CPU time of a command and its workers."""
    with subprocess.Popen(command, stdout=subprocess.DEVNULL) as process:
        _, status, usage = os.wait4(process.pid, 0)
    if status:
        sys.exit(f"failed: {' '.join(command)}")
    return usage.ru_utime + usage.ru_stime


def samples(program: str) -> list[str]:
    """The lesson transcripts of the checkout in which a program was built. It replays those exactly."""
    for folder in Path(program).resolve().parents:
        if files := sorted(map(str, folder.glob("transcripts/*.en.cast"))):
            return files
    sys.exit(f"{program} is not inside a checkout with sample transcripts")


def grading_seconds(program: str) -> float:
    files = samples(program)
    return cpu_seconds([program, "grade", "--jobs", "1", *files]) / len(files)


def page_seconds(program: str) -> float:
    convert = [program, "transcript", "convert", "--to", "html"]
    return statistics.mean(cpu_seconds([*convert, file]) for file in samples(program))


def replay_times(programs: list[str]) -> None:
    for label, seconds in (("grade", grading_seconds), ("replay page of", page_seconds)):
        rounds = [[seconds(program) for program in programs] for _ in range(ROUNDS)]
        new, *old = (statistics.median(column) for column in zip(*rounds, strict=True))
        comparison = f", baseline {old[0] * 1000:.0f} ms, {old[0] / new:.1f}x faster" if old else ""
        print(f"{label} a sample transcript: {new * 1000:.0f} ms of CPU, median of {ROUNDS}{comparison}", flush=True)


def page_ratios(program: str) -> None:
    """Prints how many times its grading each sample's page costs."""
    ratios: dict[str, float] = {}
    for file in sorted(Path(samples(program)[0]).parent.glob("*.cast")):
        commands = [program, "transcript", "convert", "--to", "html"], [program, "grade", "--jobs", "1"]
        rounds = [[cpu_seconds([*command, str(file)]) for command in commands] for _ in range(ROUNDS)]
        page, grade = (statistics.median(column) for column in zip(*rounds, strict=True))
        ratios[file.name] = page / grade
    worst = max(ratios, key=lambda name: ratios[name])
    median = statistics.median(ratios.values())
    print(f"replay page divided by grading: median {median:.1f}, worst {ratios[worst]:.1f} ({worst})", flush=True)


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
    page_ratios(sys.argv[1])
    memory(sys.argv[1])
