"""Networks built by hand, against the recorded answers of Linux. `make differential` asks it again."""

import json
import shlex

import pytest
from differential import namespaces, network_plans
from support import KUBESTEP, run

SEQUENCES = namespaces.sequences()
ANSWERS = namespaces.recorded()


@pytest.mark.parametrize("name", SEQUENCES)
def test_a_sequence_gets_the_kernels_answers(name):
    steps = SEQUENCES[name]
    real = ANSWERS[namespaces.digest(steps)]
    assert namespaces.differences(steps, real, namespaces.ask_model(steps, KUBESTEP)) == []


@pytest.mark.parametrize("seed", [*range(7), *(pytest.param(seed, marks=pytest.mark.full) for seed in range(7, 100))])
def test_every_ping_ends_in_a_network_with_loops(seed):
    steps = network_plans.looping_sequence(seed)
    lines = [f"on {step.machine} {shlex.quote(step.line)}" for step in steps]
    lines = [typed for line in lines for typed in ([line, "why"] if " ping " in line or "'ping " in line else [line])]
    rows = [
        json.loads(row) for row in run("sandbox", "--world", "netlab-bare", "--json", lines=lines).stdout.splitlines()
    ]
    assert len(rows) == len(lines)
    assert [row for row in rows if row["exit"] > 2 and "ping" in row["line"]] == []
