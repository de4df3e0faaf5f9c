"""Prints the time of 1,000 pods: bench_pods.py KUBESTEP [BASELINE] times the two programs in turns."""

import statistics
import sys

from bench_practice import session
from bench_sandbox import measure

SANDBOX = ["sandbox", "--nodes", "100"]
LINE = "kubectl create deployment web --image=nginx --replicas=1000"
PROMPT = "kubestep> "
# Single runs differ by a factor of two.
RUNS = 61


def in_script(program: str) -> float:
    return measure([program, *SANDBOX, "-c", LINE], 1)[0]


def in_terminal(program: str) -> float:
    """A terminal runs the line on a second thread and keeps the earlier session, for Ctrl-C."""
    return sum(session([program, *SANDBOX], [("", PROMPT), (LINE + "\n", PROMPT)]))


def main(programs: list[str]) -> None:
    for place, milliseconds in (("script", in_script), ("terminal", in_terminal)):
        rounds = [[*map(milliseconds, programs)] for _ in range(RUNS)]
        new, *old = (statistics.median(column) for column in zip(*rounds, strict=True))
        comparison = f", baseline {old[0]:.0f} ms, {old[0] / new:.2f}x faster" if old else ""
        print(f"1,000 pods in a {place}: {new:.0f} ms, median of {RUNS}{comparison}", flush=True)


if __name__ == "__main__":
    main(sys.argv[1:3])
