"""Small programs against the recorded answers of the real tools. `make differential` records them again."""

import json
import runpy
from pathlib import Path

import pytest
from support import KUBESTEP, ROOT

DIFFERENTIAL = runpy.run_path(str(ROOT / "scripts/differential/programs.py"))
FAMILIES = DIFFERENTIAL["FAMILIES"]
RECORDED = json.loads(DIFFERENTIAL["FIXTURE"].read_text(encoding="utf-8"))


def test_every_program_is_recorded():
    assert list(RECORDED) == [case.id for family in FAMILIES for case in DIFFERENTIAL["cases"](family)]
    assert set(DIFFERENTIAL["NOTES"]) <= set(RECORDED)


@pytest.mark.parametrize("family", FAMILIES)
def test_a_program_matches_or_has_its_note(family):
    model = DIFFERENTIAL["model_answers"](Path(KUBESTEP), DIFFERENTIAL["cases"](family))
    problems = {name: DIFFERENTIAL["problem"](name, RECORDED[name], model[name]) for name in model}
    assert {name: text for name, text in problems.items() if text} == {}
