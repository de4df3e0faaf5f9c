#!/usr/bin/env python3
"""Print how long a process takes to answer its first question, which builds the index, and its second.

scripts/bench_ask.py BINARY
"""

import statistics
import sys

from bench_practice import session

QUESTIONS: dict[str, str] = {"en": "how do I see a pod's logs?", "zh-Hans": "怎么查看 Pod 的日志？"}
RUNS: int = 11


def main(binary: str) -> None:
    for language, question in QUESTIONS.items():
        steps = [("", "kubestep> ")] + [(question + "\n", "kubestep> ")] * 2
        runs = [session([binary, "sandbox", "--lang", language], steps)[1:] for _ in range(RUNS)]
        for label, times in zip(["first", "second"], zip(*runs, strict=True), strict=True):
            print(f"{label} question ({language}): {statistics.median(times):.1f} ms median of {RUNS}")


if __name__ == "__main__":
    main(sys.argv[1])
