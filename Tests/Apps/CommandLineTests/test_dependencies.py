"""Package.swift declares every target that a target imports. SwiftPM rebuilds only along declared dependencies."""

import json
import re
import subprocess

from support import ROOT

TOOLCHAIN = {"Foundation", "FoundationEssentials", "Glibc", "PackagePlugin", "Synchronization", "Testing"}
IMPORT = re.compile(r"(?m)^(?:@\w+ |internal |package |public )*import (?:[a-z]+ )?([A-Z]\w*)")


def test_imports_are_declared(tmp_path):
    command = ["swift", "package", "--scratch-path", tmp_path, "dump-package"]
    targets = json.loads(subprocess.check_output(command, cwd=ROOT))["targets"]
    imports, declared = set(), set()
    for target in targets:
        name = target["name"]
        declared |= {(name, value[0]) for entry in target["dependencies"] for value in entry.values()}
        for file in (ROOT / (target.get("path") or f"Sources/{name}")).rglob("*.swift"):
            imports |= {(name, module) for module in IMPORT.findall(file.read_text()) if module not in TOOLCHAIN}
    assert ("Console", "Cluster") in imports
    assert imports - declared == set()
