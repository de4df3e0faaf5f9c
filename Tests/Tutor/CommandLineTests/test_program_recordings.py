"""Small programs against the recorded answers of the real tools. `make differential` records them again."""

import json
import runpy
from pathlib import Path

import pytest
from support import KUBESTEP, ROOT

DIFFERENTIAL = runpy.run_path(str(ROOT / "scripts/differential/programs.py"))
FAMILIES = DIFFERENTIAL["FAMILIES"]
KNOWN = DIFFERENTIAL["KNOWN_DIFFERENCES"]
RECORDED = json.loads(DIFFERENTIAL["FIXTURE"].read_text(encoding="utf-8"))


def test_every_program_is_recorded():
    assert list(RECORDED) == [case.id for family in FAMILIES for case in DIFFERENTIAL["cases"](family)]
    assert set(KNOWN) <= set(RECORDED)


@pytest.mark.parametrize("family", FAMILIES)
def test_only_the_listed_programs_differ_without_a_note(family):
    model = DIFFERENTIAL["model_answers"](Path(KUBESTEP), DIFFERENTIAL["cases"](family))
    different = {name for name in model if DIFFERENTIAL["verdict"](RECORDED[name], model[name]) == "different"}
    unexpected = [f"{name}: {DIFFERENTIAL['describe'](RECORDED[name], model[name])}" for name in different - set(KNOWN)]
    assert not unexpected, "\n".join(sorted(unexpected))
    assert set(KNOWN) & set(model) == different, "remove what is fixed from differences.yaml"
