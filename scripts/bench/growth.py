#!/usr/bin/env python3
"""Print how the cost of common workloads grows with their size, and the memory of a long session."""

import argparse
import os
import subprocess
import sys
import tempfile
from dataclasses import dataclass, field
from pathlib import Path

SIZE: int = 100
SCALE: int = 10
SESSION_LINES: int = 3_000


@dataclass(frozen=True)
class Workload:
    name: str
    script: str
    files: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Usage:
    cpu_seconds: float
    peak_mib: float


def typed_lines(count: int) -> Workload:
    lines = (f"kubectl create configmap item-{index}" for index in range(count))
    return Workload("typed lines", "\n".join(lines))


def workloads(size: int) -> list[Workload]:
    manifest = "\n---\n".join(f"apiVersion: v1\nkind: Secret\nmetadata:\n  name: item-{index}" for index in range(size))
    files = {f"{index}.yaml": text for index, text in enumerate(manifest.split("---"))}
    steps = "\n".join(f"RUN touch /step-{index}" for index in range(size // 10))
    pods = f"kubectl create deployment app --image=nginx --replicas={size}\n"
    loop = f"for n in $(seq {size}); do kubectl create configmap item-$n; done"
    wait = f"for n in $(seq {size}); do [ -f ready ] || sleep 0.1; echo $n; done"
    box = "kubectl run box --image=busybox -- sleep infinity\n"
    document = "key: a line of a manifest\n" * size
    return [
        Workload("apply", "kubectl apply -f items.yaml", {"items.yaml": manifest}),
        Workload("apply a folder", "kubectl apply -f .", files),
        Workload("label --all", pods + "kubectl label pods --all tier=web"),
        Workload("describe", pods + "kubectl describe pods"),
        Workload("label in a pipe", pods + "kubectl label pods --all tier=web | grep labeled"),
        Workload("delete --all", pods + "kubectl delete pods --all"),
        Workload("shell loop", loop),
        Workload("shell loop in a substitution", f"created=$({loop})"),
        Workload("loop under timeout", f"timeout 600 sh -c '{wait}'"),
        Workload("loop under ssh", f"ssh node-1 '{wait}'"),
        Workload("loop under exec", box + f"kubectl exec box -- sh -c '{wait}'"),
        Workload("loop in a container's shell", box + f"kubectl exec -i box -- sh\n{wait}"),
        Workload("loop under run -it", f"kubectl run -it job --image=busybox --restart=Never -- sh -c '{wait}'"),
        typed_lines(size),
        Workload("here-document", f"cat > items.txt <<EOF\n{document}EOF"),
        Workload("quoted string", f"echo '{document}'"),
        Workload("docker build", "docker build -q .", {"Dockerfile": f"FROM alpine\n{steps}\n"}),
    ]


def measure(binary: Path, workload: Workload) -> Usage:
    with tempfile.TemporaryDirectory() as root:
        project = Path(root, "project")
        project.mkdir()
        for name, text in workload.files.items():
            (project / name).write_text(text)
        script = Path(root, "script")
        script.write_text(workload.script + "\n")
        log = Path(root, "log")
        with script.open() as stdin, log.open("w") as stderr:
            process = subprocess.Popen(
                [str(binary), "sandbox", "--nodes", "20"],
                stdin=stdin,
                stdout=subprocess.DEVNULL,
                stderr=stderr,
                cwd=project,
                env=dict(os.environ, XDG_STATE_HOME=root),
            )
            _, status, usage = os.wait4(process.pid, 0)
        errors = log.read_text()
    process.returncode = os.waitstatus_to_exitcode(status)
    if process.returncode != 0:
        sys.exit(f"{errors}{workload.name}: kubestep exited with status {process.returncode}")
    return Usage(usage.ru_utime + usage.ru_stime, usage.ru_maxrss / 1024)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("binary", type=Path, help="the kubestep executable")
    binary: Path = parser.parse_args().binary.resolve()
    for small, large in zip(workloads(SIZE), workloads(SIZE * SCALE), strict=True):
        before = measure(binary, small).cpu_seconds
        after = measure(binary, large).cpu_seconds
        print(
            f"{small.name}, {SCALE} times the size: {after / before:.1f} times the CPU time"
            f" ({before:.2f} s to {after:.2f} s)",
            flush=True,
        )
    peak = measure(binary, typed_lines(SESSION_LINES)).peak_mib
    print(f"{SESSION_LINES:,} typed lines: {peak:.0f} MiB peak memory")


if __name__ == "__main__":
    main()
