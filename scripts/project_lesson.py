"""Takes the lesson `ship-your-app` in several ways, and saves each way's folder."""

import subprocess
from pathlib import Path

import yaml  # type: ignore[import-untyped]

ROOT = Path(__file__).resolve().parents[1]
WAYS: dict[str, dict[str, list[str]]] = yaml.safe_load(
    (ROOT / "Tests/Development/Differential/ship-your-app.yaml").read_text()
)


def take(binary: str, way: str, folder: Path) -> str:
    """Returns the output. It leaves `shop` and `lesson.cast` in the folder. Questions and incidents are skipped."""
    lines: list[str] = []
    for step in yaml.safe_load((ROOT / "lessons/31-ship-your-app/lesson.yaml").read_text())["steps"][:-1]:
        if step["id"] in WAYS[way]:
            lines += [*WAYS[way][step["id"]], "sleep 20"]
        elif step["kind"] != "text":
            lines.append("skip")
        lines.append("")
    command = [binary, "learn", "ship-your-app", "--lang", "en", "--record", "lesson.cast"]
    text = "\n".join([*lines, "save ~/shop", ""])
    return subprocess.run(command, input=text, cwd=folder, capture_output=True, text=True, check=False).stdout
