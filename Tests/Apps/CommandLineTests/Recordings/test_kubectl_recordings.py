"""kubestep's kubectl and helm against the recorded answers of the real ones. `make differential` asks them again."""

import pytest
from differential import workflows
from support import KUBESTEP

WORKFLOWS = workflows.load() + workflows.load(workflows.HELM)


@pytest.mark.parametrize("workflow", WORKFLOWS, ids=lambda workflow: workflow.title)
def test_workflow(workflow, tmp_path):
    real = workflows.recorded(workflow)
    assert real, "run scripts/differential/run BINARY --record"
    reports = workflows.differences(workflow, real, workflows.simulate(workflow, KUBESTEP, tmp_path))
    assert not reports, "\n\n".join(reports)


@pytest.mark.parametrize(
    ("change", "known", "count"),
    [
        ({"out": "NAME   DATA   AGE\nweb    1      2m3s\n"}, {}, 0),
        ({"out": "NAME   DATA   AGE\nweb    2      1s\n"}, {}, 1),
        ({"err": "Warning: x\n"}, {}, 1),
        ({"exit": 1}, {}, 1),
        ({"exit": 1}, {"get cm": "reason"}, 0),
        ({}, {"get cm": "reason"}, 1),
    ],
)
def test_only_varying_values_and_known_differences_pass(change, known, count):
    real = {"line": "kubectl get cm", "out": "NAME   DATA   AGE\nweb    1      1s\n", "err": "", "exit": 0}
    workflow = workflows.Workflow("group", "name", [real["line"]], {}, known)
    assert len(workflows.differences(workflow, [real], [real | change])) == count
