#!/usr/bin/env python3
"""Print the time of the whole process for start-up, each lesson and two large Deployments."""

import json
import os
import re
import statistics
import subprocess
import sys
import time

# Nodes, pods and runs. The sizes are those of `kubestep-dev bench`.
DEPLOYMENTS: list[tuple[int, int, int]] = [(100, 1_000, 11), (5_000, 150_000, 1)]
ROUNDS: int = 3


def measure(command: list[str], runs: int) -> tuple[float, float]:
    """The median wall time in milliseconds, and the peak memory in MiB."""
    times, quiet = [], subprocess.DEVNULL
    for _ in range(runs):
        began = time.monotonic()
        with subprocess.Popen(command, stdin=quiet, stdout=quiet, stderr=quiet) as process:
            _, status, usage = os.wait4(process.pid, 0)
        times.append((time.monotonic() - began) * 1000)
        # A lesson that is left unfinished exits with 1.
        if os.waitstatus_to_exitcode(status) not in ((0, 1) if "learn" in command else (0,)):
            sys.exit(f"failed: {' '.join(command)}")
    return statistics.median(times), usage.ru_maxrss / 1024


def deployments(binary: str) -> None:
    """Times the process and the engine alone in turns, to show what the console adds."""
    rounds: dict[int, list[tuple[float, ...]]] = {pods: [] for _, pods, _ in DEPLOYMENTS}
    for _ in range(ROUNDS):
        report = subprocess.check_output([binary + "-dev", "bench"], text=True)
        engine = {int(pods): int(ms) for pods, ms in re.findall(r"(\d+) pods: settled in (\d+) ms", report)}
        for nodes, pods, runs in DEPLOYMENTS:
            line = f"kubectl create deployment web --image=nginx --replicas={pods}"
            rounds[pods].append((*measure([binary, "sandbox", "--nodes", str(nodes), "-c", line], runs), engine[pods]))
    for nodes, pods, _ in DEPLOYMENTS:
        whole, memory, alone = (statistics.median(column) for column in zip(*rounds[pods], strict=True))
        print(
            f"{pods:,} pods on {nodes:,} nodes: {whole:.0f} ms, {memory:.0f} MiB,"
            f" {whole / alone:.2f} times the engine's {alone:.0f} ms, median of {ROUNDS} rounds"
        )
    print(*(f"engine only: {line}" for line in report.splitlines()), sep="\n")


def main(binary: str) -> None:
    print(f"start the sandbox: {measure([binary, 'sandbox'], 21)[0]:.1f} ms median of 21")
    for lesson in json.loads(subprocess.check_output([binary, "lessons", "--json"]))["lessons"]:
        print(f"open lesson {lesson['id']}: {measure([binary, 'learn', lesson['id']], 11)[0]:.0f} ms median of 11")
    deployments(binary)


if __name__ == "__main__":
    main(sys.argv[1])
