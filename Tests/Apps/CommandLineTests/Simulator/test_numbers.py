"""Extreme numbers in objects and options cause no crash or hang. For more: kubestep-dev fuzz --only numbers."""

import pytest
from support import ROOT, repeats, run

TEMPLATES = (ROOT / "Sources/Development/DevTools/Data/numbered.txt").read_text().splitlines()
WORKLOAD = "kubectl create deployment web --image=nginx"


@pytest.mark.parametrize(("seed", "runs"), repeats((1, 4), (5, 30)))
def test_extreme_numbers(seed, runs):
    result = run("fuzz", "--only", "numbers", "--seed", seed, "--runs", runs, "--patience", 120)
    assert result.stdout == f"numbers: {runs} inputs, 0 findings\n", result.stderr


@pytest.mark.slow
@pytest.mark.parametrize("part", range(4))
def test_the_smallest_integer_as_an_option(part):
    for template in TEMPLATES[part::4]:
        line = template.replace("{}", str(-(2**63)))
        result = run("sandbox", "-c", WORKLOAD, "-c", line, "-c", "echo alive")
        assert result.stdout.endswith("alive\n"), f"{line}\n{result.stderr}"
