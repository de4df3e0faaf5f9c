#!/usr/bin/env python3
"""Compares the names of a new real control plane's objects with the list that the model's notes use."""

import argparse
import json
import subprocess
import sys
import tempfile
from pathlib import Path

from control_plane import ControlPlane

LIST = Path(__file__).resolve().parents[2] / "Sources/Kubernetes/Cluster/Data/built-in-objects.txt"
HEADER = "# What a new Kubernetes 1.32 control plane creates. `make differential RECORD=1` writes this file.\n"
RESOURCES = [
    "apiservices",
    "clusterrolebindings",
    "clusterroles",
    "configmaps",
    "flowschemas",
    "priorityclasses",
    "prioritylevelconfigurations",
    "rolebindings",
    "roles",
]


def real_rows(plane: ControlPlane) -> list[str]:
    """Each row is `RESOURCE NAME` or `RESOURCE NAMESPACE/NAME`."""
    rows = []
    for resource in RESOURCES:
        command = [f"{plane.programs}/kubectl", f"--kubeconfig={plane.kubeconfig}", "get", resource, "-A", "-ojson"]
        listed = subprocess.run(command, env={"HOME": str(plane.folder)}, capture_output=True, check=True).stdout
        for item in json.loads(listed)["items"]:
            key = [item["metadata"].get("namespace"), item["metadata"]["name"]]
            rows.append(f"{resource} {'/'.join(filter(None, key))}")
    return sorted(rows)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--real", type=Path, required=True, metavar="BIN_DIR")
    parser.add_argument("--record", action="store_true", help="rewrite the list")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        plane = ControlPlane(options.real.resolve(), Path(folder))
        with plane.running():
            rows = real_rows(plane)
    if options.record:
        LIST.write_text(HEADER + "".join(row + "\n" for row in rows))
    differences = set(rows) ^ set(LIST.read_text().removeprefix(HEADER).splitlines())
    for row in sorted(differences):
        print(("- " if row in rows else "+ ") + row)
    print(f"built-in objects: {len(rows)} names, {len(differences)} differences")
    return 1 if differences else 0


if __name__ == "__main__":
    sys.exit(main())
