"""Reads `swift package dump-package` and prints a line for each target, dependencies first.

A line has the target's name, its folder, and the targets that depend on it directly or indirectly.
"""

import json
import sys
from graphlib import TopologicalSorter

targets = {target["name"]: target for target in json.load(sys.stdin)["targets"]}
dependencies: dict[str, set[str]] = {
    name: {value[0] for entry in target["dependencies"] for value in entry.values() if value[0] in targets}
    for name, target in targets.items()
}
order: list[str] = list(TopologicalSorter(dependencies).static_order())
for name in order:
    dependencies[name].update(*[dependencies[direct] for direct in dependencies[name]])
for name in order:
    print(name, targets[name].get("path") or f"Sources/{name}", *(user for user in order if name in dependencies[user]))
