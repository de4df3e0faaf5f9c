"""`history` in an exam lists the candidate's commands, and none of those that set up the task."""

import re

import pytest
from support import run


@pytest.mark.parametrize("task", ["static-pod", "two-workers-down", "autoscale-a-service"])
def test_history_in_an_exam(task):
    result = run("exam", "--topic", task, lines=["echo first", "history", "history | grep -c echo"])
    assert re.findall(r"^ +\d+  (.*)$", result.stdout, re.MULTILINE) == ["echo first", "history"]
    assert re.search(r"^2$", result.stdout, re.MULTILINE)
