"""Times kubestep and a real control plane in turns: start-up, and a Deployment of 1,000 pods on 100 nodes.

The real side has no kubelets, so its time ends when the last pod is bound. kubestep also runs the pods.
"""

import argparse
import json
import statistics
import subprocess
import tempfile
import time
from pathlib import Path

from control_plane import ControlPlane, isolate

NODES: int = 100
PODS: int = 1_000
ROUNDS: int = 3
CREATE: str = f"create deployment web --image=nginx --replicas={PODS}"
SCHEDULER: str = """--kubeconfig=admin.conf --leader-elect=false --secure-port=0
    --kube-api-qps=500 --kube-api-burst=500"""


def add_nodes(plane: ControlPlane) -> None:
    resources = {"cpu": "4", "memory": "8Gi", "pods": "110"}
    status = {"capacity": resources, "allocatable": resources, "conditions": [{"type": "Ready", "status": "True"}]}
    nodes = [
        {"apiVersion": "v1", "kind": "Node", "metadata": {"name": f"node-{number}"}, "status": status}
        for number in range(NODES)
    ]
    plane.kubectl("create", "-f", "-", text="".join(map(json.dumps, nodes)))
    time.sleep(3)  # The controllers and the scheduler catch up.


def time_deployment(plane: ControlPlane) -> float:
    kubectl = [str(plane.programs / "kubectl"), f"--kubeconfig={plane.kubeconfig}"]
    unbound = [*kubectl, "get", "--raw", "/api/v1/pods?limit=1&fieldSelector=spec.nodeName%3D"]
    began = time.monotonic()
    plane.kubectl(*CREATE.split())
    plane.kubectl("wait", "deployment/web", f"--for=jsonpath={{.status.replicas}}={PODS}", "--timeout=120s")
    # A watch of all pods would itself slow the control plane down.
    while json.loads(subprocess.check_output(unbound, env={"HOME": str(plane.folder)}))["items"]:
        if time.monotonic() - began > 240:
            raise SystemExit(f"the real scheduler did not bind {PODS} pods in four minutes")
        time.sleep(0.25)
    return time.monotonic() - began


def time_real(programs: Path) -> tuple[float, float]:
    with tempfile.TemporaryDirectory() as folder:
        plane = ControlPlane(programs, Path(folder))
        plane.write_credentials()
        began = time.monotonic()
        with plane.servers():
            start_up = time.monotonic() - began
            with plane.server("kube-scheduler", SCHEDULER):
                add_nodes(plane)
                return start_up, time_deployment(plane)


def time_sandbox(binary: Path, *arguments: str) -> float:
    """The median time of the whole process."""
    times = []
    for _ in range(5):
        began = time.monotonic()
        subprocess.run([binary, "sandbox", *arguments], stdout=subprocess.DEVNULL, check=True)
        times.append(time.monotonic() - began)
    return statistics.median(times)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--real", type=Path, required=True, help="folder with the real programs")
    parser.add_argument("--kubestep", type=Path, required=True, help="the kubestep executable")
    options = parser.parse_args()
    binary: Path = options.kubestep.resolve()
    isolate()
    rounds = [
        (
            *time_real(options.real.resolve()),
            time_sandbox(binary, "-c", "kubectl get serviceaccount/default cm/kube-root-ca.crt"),
            time_sandbox(binary, "--nodes", str(NODES), "-c", f"kubectl {CREATE}"),
        )
        for _ in range(ROUNDS)
    ]
    medians = [statistics.median(column) for column in zip(*rounds, strict=True)]
    for name, real, ours in zip(("start-up", f"{PODS:,} pods"), medians[:2], medians[2:], strict=True):
        print(f"{name}: real control plane {real:.1f} s, kubestep {ours * 1000:.0f} ms, {real / ours:.0f}x faster")


if __name__ == "__main__":
    main()
