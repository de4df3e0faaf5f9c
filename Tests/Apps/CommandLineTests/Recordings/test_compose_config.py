"""`docker compose config` against the recorded answers of the real Compose. `make differential` records them again."""

import json
import runpy
from pathlib import Path

import pytest
from support import KUBESTEP, ROOT

DIFFERENTIAL = runpy.run_path(str(ROOT / "scripts/differential/compose.py"))
PROJECTS = DIFFERENTIAL["PROJECTS"]
RECORDED = json.loads(DIFFERENTIAL["FIXTURE"].read_text(encoding="utf-8"))["answers"]


def test_every_project_is_recorded():
    assert len(PROJECTS) >= 60
    assert {name: list(answers) for name, answers in RECORDED.items()} == {
        project["id"]: DIFFERENTIAL["runs"](project) for project in PROJECTS
    }


@pytest.mark.slow
def test_config_matches_the_real_compose():
    projects = [project for project in PROJECTS if "exception" not in project]
    model = DIFFERENTIAL["model_answers"](Path(KUBESTEP), projects)
    found = [f"{name}: {line}" for name in model for line in DIFFERENTIAL["differences"](RECORDED[name], model[name])]
    assert not found, "\n".join(found)
