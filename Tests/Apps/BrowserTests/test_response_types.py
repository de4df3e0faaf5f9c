"""The check that conftest.py runs on every response finds each kind of mismatch."""

import re

from response_types import Responses


def test_missing_undeclared_and_mistyped_fields_are_found(tmp_path):
    responses = Responses()
    saved = {"problem": None}
    for body in [saved, saved, {}, {**saved, "extra": 1}, {**saved, "effects": ["a"] * 20 + [1]}]:
        responses.add("/teacher/api/save", None, body)
    responses.add("/unknown", None, {})
    assert re.findall(r"responses\.ts\((\d+),", responses.errors(tmp_path)) == ["2", "3", "4", "5"]
