#!/usr/bin/env python3
"""Sends the manifests that the lesson `ship-your-app` saves to a real API server."""

import argparse
import os
import subprocess
import sys
import tempfile
from pathlib import Path

from control_plane import ControlPlane

sys.path.insert(0, str(Path(__file__).resolve().parents[1]))
from project_lesson import WAYS, take


def is_accepted(plane: ControlPlane, deploy: Path) -> bool:
    if not (deploy / "Chart.yaml").exists():
        return plane.kubectl("apply", "-R", "-f", str(deploy), check=False)
    manifests = subprocess.check_output([plane.programs / "helm", "template", "saved", deploy], text=True)
    return plane.kubectl("apply", "-f", "-", text=manifests, check=False)


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--kubestep", required=True, metavar="BINARY")
    parser.add_argument("--real", required=True, type=Path, metavar="BIN_DIR")
    options = parser.parse_args()
    refused: list[str] = []
    with tempfile.TemporaryDirectory() as temporary:
        plane = ControlPlane(options.real.resolve(), Path(temporary))
        with plane.running():
            for way in WAYS:
                folder = Path(temporary) / way
                folder.mkdir()
                take(os.path.abspath(options.kubestep), way, folder)
                if not is_accepted(plane, folder / "shop/deploy"):
                    refused.append(way)
                plane.reset()
    print(f"saved projects: {len(WAYS)} sent, {len(refused)} refused", *refused)
    return 1 if refused else 0


if __name__ == "__main__":
    sys.exit(main())
