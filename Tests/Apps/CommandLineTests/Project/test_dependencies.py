"""The targets' imports are declared in Package.swift, and follow the layers of the architecture page."""

import json
import re
import subprocess

import pytest
from support import ROOT

TOOLCHAIN = {"Foundation", "FoundationEssentials", "Glibc", "PackagePlugin", "Synchronization", "Testing"}
IMPORT = re.compile(r"(?m)^(?:@\w+ |internal |package |public )*import (?:[a-z]+ )?([A-Z]\w*)")
SIMULATOR = ["Host", "Kubernetes", "Tools"]
MAY_IMPORT = {
    "Support": [],
    "Engine": ["Support"],
    "Host": ["Support"],
    "Kubernetes": ["Support", "Host"],
    "Tools": ["Support", "Host", "Kubernetes"],
    "Tutor": ["Support", "Engine", *SIMULATOR],
    "Apps": ["Support", "Engine", *SIMULATOR, "Tutor"],
}
LAYERS = {folder.name: folder.parent.name for folder in ROOT.glob("Sources/*/*") if folder.is_dir()}
SESSION_TYPES = re.compile(r"\b(?:as[?!]?|is|:) (?:Walkthrough|Quiz|Exam|Interview)\b(?![.\w]| [a-z])")


def imports(folder):
    return {module for file in folder.rglob("*.swift") for module in IMPORT.findall(file.read_text())} - TOOLCHAIN


@pytest.fixture(scope="module")
def targets(tmp_path_factory):
    command = ["swift", "package", "--scratch-path", tmp_path_factory.mktemp("package"), "dump-package"]
    return json.loads(subprocess.check_output(command, cwd=ROOT))["targets"]


def declared(target):
    """Package.swift adds the indirect dependencies to each target."""
    return {value[0] for entry in target["dependencies"] for value in entry.values()}


def test_imports_are_declared_and_the_engine_builds_without_the_simulator(targets):
    """SwiftPM rebuilds only along declared dependencies, and `make test-target` builds only those."""
    folders = {target["name"]: ROOT / (target.get("path") or f"Sources/{target['name']}") for target in targets}
    assert "Cluster" in imports(folders["Console"])
    for target in targets:
        assert imports(folders[target["name"]]) <= declared(target), target["name"]
    engine = [target for target in targets if folders[target["name"]].parent.name == "Engine"]
    assert {"Grades", "GradesTests"} <= {target["name"] for target in engine}
    assert {LAYERS.get(name, "Support") for target in engine for name in declared(target)} == {"Support", "Engine"}


@pytest.mark.parametrize("layer", MAY_IMPORT)
def test_a_layer_imports_only_those_below_it(layer):
    used = {LAYERS[module] for module in imports(ROOT / "Sources" / layer) if module in LAYERS}
    assert used
    assert used <= {layer, *MAY_IMPORT[layer]}


def test_only_the_simulator_reexports_targets():
    exporters = {path.parts[-3] for path in ROOT.glob("Sources/*/*/*.swift") if "@_exported" in path.read_text()}
    assert exporters == {"Host", "Kubernetes"}


def test_no_caller_casts_a_session_to_its_type():
    callers = [*ROOT.glob("Sources/Apps/**/*.swift"), *ROOT.glob("Sources/Tutor/Replay/**/*.swift")]
    assert len(callers) > 100
    assert [path.name for path in callers if SESSION_TYPES.search(path.read_text())] == []


def test_the_architecture_page_lists_every_target():
    page = (ROOT / "docs/reference/architecture.md").read_text()
    assert [name for name in LAYERS if f"`{name}`" not in page] == []
